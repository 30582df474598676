# Command: run
# Answer: FAIL
# Because: 2 nodes x 2 connections / 50 ms = 80/s < 120/s
duration: 60s
nodes:
  api:
    model: service
    count: 2
    params: { operations: [ call db.read ] }
    calls: { db: { limit: pool(2) } }
  db: { model: database, params: { cores: 16, service: 50ms } }
clients:
  users: { target: api, arrivals: poisson(120/s) }
expect:
  - p95(users) < 300ms
