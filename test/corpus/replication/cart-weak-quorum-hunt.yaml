# Command: hunt
# Answer: finds linearizable(shoppers)
# Because: R + W = 2 is not above N = 3, so a replica that is cut off serves an old cart after a write was acknowledged.
question: Can a shopper see an old cart if the store reads and writes at consistency ONE?
duration: 10s
nodes:
  carts: { model: replication/leaderless, count: 3, params: { replicas: 3, r: 1, w: 1, conflicts: lww } }
clients:
  shoppers: { target: carts, arrivals: poisson(100/s), operations: { read: 70%, write: 30% }, keys: uniform(20) }
expect:
  - linearizable(shoppers)
