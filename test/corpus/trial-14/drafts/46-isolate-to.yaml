# Command: run
# Answer: PASS
# Because: only api-b is cut: 100%
duration: 20s
continue: false
faults: [ { at: 5s, for: 10s, pinned: true, degrade: api, to: b, loss: 100% } ]
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  b: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s), timeout: 1s }
expect:
  - availability(users) > 90%
