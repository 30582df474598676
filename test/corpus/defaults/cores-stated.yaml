# Command: run
# Answer: PASS
# Because: no queue, 152ms; size should give count 1
duration: 20s
nodes:
  api: { model: service, params: { operations: [ compute 150ms ], cores: unlimited } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - p99(users) < 200ms
