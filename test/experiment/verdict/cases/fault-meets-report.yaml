# FAIL, with a replay at a time at which the slowdown meets the report.
duration: 60s
warmUp: 5s
nodes:
  api: { model: service, params: { cores: 2, operations: [call db] }, calls: { db: { timeout: 30s } } }
  db: { model: service, params: { cores: 2, operations: { read: [compute 20ms], scan: [compute 3s] } } }
  cron: { model: service, params: { schedule: { report: 20s }, operations: { report: [call db.scan] } }, calls: { db: { timeout: 30s } } }
clients:
  users: { target: api, arrivals: poisson(30/s), operations: { read: 100% }, timeout: 30s }
faults: [{ at: 30s, for: 4s, slow: db, by: 2.5 }]
expect: ["max(users) < 1s"]
