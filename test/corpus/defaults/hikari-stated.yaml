# Command: run
# Answer: PASS
# Because: logins at 5.2 and 8.04s after the crash
duration: 30s
continue: false
faults: [ { at: 5s, for: 6s, crash: db, pinned: true } ]
nodes:
  api: { model: service, calls: { db: { like: hikari@4 } }, params: { operations: [ call db.read ] } }
  db: { model: database }
clients:
  users: { target: api, arrivals: constant(10/s), timeout: 60s }
expect:
  - max(users) < 9.2s
