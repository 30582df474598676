# Command: size --vary nodes.api.calls.db.limit=1..20
# Answer: 6
# Because: 105/s x 50 ms = 5.25 connections: 5 is unstable, 6 is 88 % busy
duration: 90s
nodes:
  api:
    model: service
    params: { operations: [ compute 1ms, call db.read ] }
    calls: { db: { limit: pool(4) } }
  db: { model: postgres, params: { cores: 16, service: 50ms } }
clients:
  users: { target: api, arrivals: poisson(105/s) }
expect:
  - p95(users) < 600ms
