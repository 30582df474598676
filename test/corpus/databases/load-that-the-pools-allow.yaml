# Command: limit
# Answer: 2250..2480
# Because: 3 x 10 connections / (10ms + 2ms network) = 2500/s; the p99 reaches 100ms near 95%; the pool binds, not the 64 cores
name: Load that the connection pools allow
nodes:
  api:
    model: service
    count: 3
    params: { cores: 4, operations: { read: [ compute 1ms, call db.read ] } }
    calls: { db: { limit: pool(10) } }
  db: { model: postgres, count: 1, params: { cores: 64, service: exponential(10ms) } }
clients:
  users: { target: api, arrivals: poisson(1500/s) }
expect:
  - p99(users) < 100ms
