# Command: run
# Answer: PASS
# Because: client moves on after one failure
duration: 20s
continue: false
faults: [ { at: 5s, crash: api/1, pinned: true } ]
nodes:
  api: { model: service, count: 2, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s), balance: sticky }
expect:
  - availability(users) > 90%
