# Command: run --no-advice
# Answer: FAIL
# Because: Read and write quorums do not overlap (R 1 + W 1 <= N 3), so reads return stale values: clients pick random coordinators, and a copy trails the acknowledgement and next request by 2.5ms on average: x 10 writes/s per key x 2/3 = 1.7% of 600 reads.
duration: 20s
network: { latency: exponential(10ms) }
nodes:
  db: { model: replication/leaderless, count: 3, params: { replicas: 3, r: 1, w: 1 } }
clients:
  users: { target: db, arrivals: "poisson(60/s)", operations: { read: 50%, write: 50% }, keys: "uniform(3)", timeout: 2s, attempts: 1, count: 10, balance: random }
expect:
  - linearizable(users)
