# Command: run
# Answer: PASS
# Because: 1.3s at 60s
duration: 60s
continue: false
nodes:
  api: { model: service, params: { operations: [ compute 102ms ], cores: 1 } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - p99(users) < 3s
