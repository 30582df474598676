# Command: hunt --runs 5000 --no-shrink
# Answer: finds linearizable(app)
# Because: model.js `queried`: a read skips write-back if counters agree, ignoring the writer part of the tag.
name: quorum-register
duration: 4s
nodes:
  cluster: { model: ./quorum-register/model.js, count: 3 }
clients:
  app: { count: 4, target: cluster, arrivals: poisson(60/s), operations: { read: 60%, write: 40% }, keys: uniform(2) }
expect:
  - linearizable(app)
