# Command: limit
# Answer: 220..235
# Because: 2 cores / 8 ms = 250/s, and the p99 reaches 250 ms at 250 - 4.6 / 0.235 = 230/s.
question: What load can a small database take behind twelve threads?
nodes:
  api:
    model: service
    count: 2
    params: { cores: 4, threads: 6, operations: [ compute 1ms, call db.read ] }
  db: { model: postgres, params: { cores: 2, service: exponential(8ms) } }
clients:
  users: { target: api, arrivals: poisson(100/s) }
expect:
  - p99(users) < 250ms
