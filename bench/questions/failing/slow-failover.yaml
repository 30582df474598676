question: Are writes back within 15 s after the primary dies?
nodes:
  api:
    model: service
    count: 3
    params:
      cores: 2
      operations: { list: [ compute 2ms, call db.read ], save: [ compute 3ms, call db.write ] }
    calls: { db: { timeout: 2s, attempts: 2 } }
  db: { model: postgres, count: 2, params: { cores: 8, service: 3ms, failoverAfter: 30s } }
clients:
  users: { target: api, arrivals: poisson(600/s), operations: { list: 75%, save: 25% }, keys: uniform(100k) }
faults:
  - { at: 30s, crash: primary(db) }
expect:
  - rto(users.save) < 15s
