question: Is each video encoded only once?
nodes:
  jobs: { model: messaging/queue, params: { like: sqs, consumers: encoders, visibilityTimeout: 30s } }
  encoders: { model: service, count: 20, params: { threads: 4, operations: [ "wait lognormal(p50=8s, p99=50s)" ] } }
clients:
  uploads: { target: jobs, arrivals: poisson(4/s), operations: { publish: 100% } }
expect:
  - at-most-once(encoders)
  - lag(encoders) < 2min
