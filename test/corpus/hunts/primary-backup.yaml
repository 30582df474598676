# Command: hunt --runs 5000 --no-shrink
# Answer: finds linearizable(app)
# Because: model.js `view`: a primary acknowledges a view on learning it, before the new backup has the state, so a stale backup can be promoted.
name: primary-backup
duration: 4s
nodes:
  cluster: { model: ./primary-backup/model.js, count: 4 }
clients:
  app: { count: 4, target: cluster, arrivals: poisson(60/s), operations: { read: 60%, write: 40% }, keys: uniform(2) }
expect:
  - linearizable(app)
