# Command: hunt --runs 5000 --no-shrink
# Answer: finds linearizable(app)
# Because: model.js `install`: a retransmitted install of the current epoch is applied again (>= for >), erasing writes.
name: shard-handoff
duration: 4s
nodes:
  cluster: { model: ./shard-handoff/model.js, count: 3 }
clients:
  app: { count: 4, target: cluster, arrivals: poisson(60/s), operations: { read: 60%, write: 40% }, keys: uniform(2) }
expect:
  - linearizable(app)
