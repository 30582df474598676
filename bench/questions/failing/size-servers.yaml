question: How many API servers do 8,000 requests a second need?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 8, params: { cores: 4, operations: [ "compute lognormal(p50=4ms, p99=20ms)", call cache.read ] } }
  cache: { model: redis, params: { capacity: 1M } }
clients:
  users: { target: lb, arrivals: poisson(8000/s), keys: "zipf(500k, 1)" }
expect:
  - p99(users) < 50ms
