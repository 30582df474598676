# Command: run
# Answer: PASS
# Because: 5/s x 150ms = 75% per node, no queue
duration: 20s
nodes:
  api: { model: service, count: 2, params: { operations: [ compute 150ms ], cores: 1 } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - p99(users) < 300ms
