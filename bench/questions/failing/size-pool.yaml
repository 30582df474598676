question: How many connections does each server need?
nodes:
  api:
    model: service
    count: 6
    params: { cores: 2, operations: [ compute 2ms, call db.read, call db.write ] }
    calls: { db: { limit: pool(2), timeout: 5s } }
  db: { model: postgres, params: { cores: 32, service: { read: exponential(4ms), write: exponential(10ms) } } }
clients:
  users: { target: api, arrivals: poisson(1500/s), keys: uniform(1M) }
expect:
  - p99(users) < 80ms
