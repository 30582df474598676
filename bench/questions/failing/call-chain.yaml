question: Can a request through five services meet a p99 of 120 ms?
nodes:
  edge: { model: service, count: 3, params: { cores: 4, operations: [ compute 1ms, call auth, call orders ] } }
  auth: { model: service, count: 2, params: { cores: 4, operations: [ "wait lognormal(p50=5ms, p99=40ms)" ] } }
  orders: { model: service, count: 3, params: { cores: 4, operations: [ compute 4ms, call pricing, call stock, call db.read ] } }
  pricing: { model: service, count: 2, params: { cores: 4, operations: [ "wait lognormal(p50=20ms, p99=130ms)" ] } }
  stock: { model: service, count: 2, params: { cores: 4, operations: [ compute 3ms, call db.read ] } }
  db: { model: postgres, params: { cores: 8, service: exponential(4ms) } }
network: { latency: 0.5ms }
clients:
  users: { target: edge, arrivals: poisson(500/s) }
expect:
  - p99(users) < 120ms
