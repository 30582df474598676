# Command: run
# Answer: FAIL
# Because: half of 15 of 20s fail
duration: 20s
continue: false
faults: [ { at: 5s, crash: api/1, pinned: true } ]
nodes:
  api: { model: service, count: 2, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - availability(users) > 90%
