# Command: run
# Answer: PASS
# Because: resent within 3s < 10s
duration: 20s
continue: false
faults: [ { at: 5s, for: 2s, pinned: true, partition: isolate(b) } ]
nodes:
  api: { model: service, params: { operations: [ call b ] } }
  b: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - availability(users) > 95%
