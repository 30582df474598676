question: Do six API servers carry 3,000 requests a second?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 6, params: { cores: 2, operations: [ "compute lognormal(p50=3ms, p99=15ms)", call db.read ] } }
  db: { model: postgres, params: { cores: 16, service: 2ms } }
clients:
  users: { target: lb, arrivals: poisson(3000/s) }
expect:
  - p99(users) < 40ms
