# Command: run
# Answer: FAIL
# Because: delay grows 0.5s/s: p99 10s > 300ms
duration: 20s
continue: false
nodes:
  api: { model: service, count: 2, params: { operations: [ compute 150ms ], cores: 1 } }
clients:
  users: { target: api, arrivals: constant(10/s), balance: sticky }
expect:
  - p99(users) < 300ms
