# Command: run
# Answer: PASS
# Because: if the recipe is the former partition, clients still reach api: 100%
duration: 20s
continue: false
faults: [ { at: 5s, for: 10s, pinned: true, degrade: api, loss: 100% } ]
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  b: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s), timeout: 1s }
expect:
  - availability(users) > 90%
