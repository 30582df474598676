# Command: run
# Answer: FAIL
# Because: 2 of 20s lost
duration: 20s
continue: false
faults: [ { at: 5s, for: 2s, pinned: true, degrade: b, loss: 100% } ]
nodes:
  api: { model: service, params: { operations: [ call b ] } }
  b: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - availability(users) > 95%
