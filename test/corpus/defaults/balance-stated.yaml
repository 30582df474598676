# Command: run
# Answer: FAIL
# Because: one node gets 10/s x 150ms = 150%
duration: 20s
nodes:
  api: { model: service, count: 2, params: { operations: [ compute 150ms ], cores: 1 } }
clients:
  users: { target: api, arrivals: constant(10/s), balance: sticky }
expect:
  - p99(users) < 300ms
