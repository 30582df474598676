# Command: run
# Answer: FAIL
# Because: each hour 40 queries of 2s hold both cores for 40s; a 10ms read queues for seconds (or, sharing, takes over 200ms).
nodes:
  api: { model: service, count: 2, params: { operations: { view: [ compute 2ms, call db.read ] } } }
  db: { model: database, count: 1, params: { cores: 2, service: { read: 10ms, write: 2s } } }
clients:
  users: { target: api, arrivals: poisson(20/s) }
  reports: { target: db, arrivals: "every(1h, batch=40)", operations: { write: 100% }, timeout: 5min }
expect:
  - p99(users) < 150ms in every 1min
