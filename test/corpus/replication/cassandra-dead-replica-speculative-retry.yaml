# Command: run
# Answer: PASS
# Because: Reads that ask the dead node are retried after the usual p99 of 12 ms, and take about 30 ms.
nodes:
  db: { model: replication/leaderless, count: 3, params: { replicas: 3, r: 2, w: 2, sendTo: quorum, speculativeRetry: 99%, replicaTimeout: 2s, timeout: 5s, cores: 4, service: exponential(2ms) } }
clients:
  users: { target: db, balance: round-robin, arrivals: poisson(200/s), operations: { read: 100% }, keys: uniform(10k), timeout: 5s, attempts: 3, backoff: constant(10ms) }
faults:
  - { at: 20s, for: 20s, crash: db/2 }
expect:
  - p99(users) < 200ms during faults
