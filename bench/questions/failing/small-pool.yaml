question: Is a pool of five connections for each server enough?
nodes:
  api:
    model: service
    count: 4
    params:
      cores: 4
      operations:
        list: [ compute 2ms, call db.read, call db.read ]
        save: [ compute 3ms, call db.read, call db.write ]
    calls: { db: { limit: pool(5), timeout: 5s } }
  db: { model: postgres, params: { cores: 32, service: { read: exponential(7ms), write: exponential(12ms) } } }
clients:
  users: { target: api, arrivals: poisson(1200/s), operations: { list: 80%, save: 20% }, keys: uniform(1M) }
expect:
  - p99(users) < 100ms
