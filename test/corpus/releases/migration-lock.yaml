# Command: run --no-advice
# Answer: FAIL
# Because: A schema change waits for its table lock behind a long query and blocks all later queries: the report runs from 16s to 24s, the alter arrives at 17s, so 7s of 38s (18%) of requests stall.
duration: 38s
operations: { report: read }
nodes:
  db: { model: database, count: 1, params: { cores: 8, maxConnections: 1000, service: { read: 2ms, write: 3ms, report: 8s }, migration: { table: [ read, write, report ], alter: { time: 5ms } } } }
clients:
  users: { target: db, arrivals: "poisson(50/s)", operations: { read: 80%, write: 20% }, keys: "uniform(10000)", timeout: 15s, attempts: 1 }
  analysts: { target: db, arrivals: "closed(think=1ms)", operations: { report: 100% }, keys: "uniform(10000)", timeout: 30s, attempts: 1, count: 1 }
faults:
  - { at: 17s, migrate: db }
expect:
  - p99(users) < 200ms
