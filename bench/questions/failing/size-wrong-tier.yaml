question: How many API servers bring the p99 below 100 ms?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 4, params: { cores: 2, operations: [ compute 3ms, call db.read, call db.read ] } }
  db: { model: postgres, params: { cores: 8, service: exponential(3ms) } }
clients:
  users: { target: lb, arrivals: poisson(1400/s), keys: uniform(1M) }
expect:
  - p99(users) < 100ms
