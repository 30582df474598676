# Command: run
# Answer: FAIL
# Because: delay grows 20ms/s: 3s at 150s
duration: 60s

nodes:
  api: { model: service, params: { operations: [ compute 102ms ], cores: 1 } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - p99(users) < 3s
