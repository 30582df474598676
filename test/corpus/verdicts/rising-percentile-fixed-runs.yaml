# Command: run
# Answer: PASS
# Because: 600 x 2ms + 102ms = 1.3s < 3s
duration: 60s
continue: false
runs: 10
warmUp: 0s
nodes:
  api: { model: service, params: { operations: [ compute 102ms ], cores: 1 } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - p99(users) < 3s
