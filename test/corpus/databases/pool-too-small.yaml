# Command: run --no-advice
# Answer: FAIL
# Because: The connection pool of api is too small while db is nearly idle: 4 connections / 45ms = 89/s < 100/s, so the wait grows 0.12s per second; db uses 4 of 32 cores.
duration: 30s
nodes:
  api:
    model: service
    count: 1
    params: { cores: 4, threads: 2000, operations: [ compute 1ms, call db.read ] }
    calls: { db: { limit: pool(4), timeout: 10s, attempts: 1 } }
  db: { model: database, count: 1, params: { cores: 32, service: 45ms } }
clients:
  users: { target: api, arrivals: "poisson(100/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 10s, attempts: 1 }
expect:
  - p99(users) < 300ms
