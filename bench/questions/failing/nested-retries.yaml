question: Does the site stay available, and recover, if the database is slow for ten seconds?
nodes:
  web:
    model: service
    count: 3
    params: { cores: 4, operations: [ compute 2ms, call accounts ] }
    calls: { accounts: { timeout: 1s, attempts: 3 } }
  accounts:
    model: service
    count: 3
    params: { cores: 4, operations: [ compute 2ms, call db.read ] }
    calls: { db: { timeout: 300ms, attempts: 3 } }
  db: { model: postgres, params: { cores: 4, service: exponential(6ms) } }
clients:
  users: { target: web, arrivals: poisson(550/s), timeout: 3s }
faults:
  - { at: 20s, for: 10s, slow: db, by: 3 }
expect:
  - recovers(users) within 30s
  - availability(users) > 99.9%
