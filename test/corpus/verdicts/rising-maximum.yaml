# Command: run
# Answer: PASS
# Because: 600 x 2ms + 102ms = 1.3s < 3s
duration: 60s
continue: false
nodes:
  api: { model: service, params: { operations: [ compute 102ms ], cores: 1 } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - max(users) < 3s
