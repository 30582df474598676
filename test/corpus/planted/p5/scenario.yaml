name: shard-handoff
duration: 4s
nodes:
  cluster: { model: ./model.js, count: 3 }
clients:
  app: { count: 4, target: cluster, arrivals: poisson(60/s), operations: { read: 60%, write: 40% }, keys: uniform(2) }
expect:
  - linearizable(app)
