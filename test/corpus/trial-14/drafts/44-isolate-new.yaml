# Command: run
# Answer: PASS
# Because: clients still reach isolated nodes: 100%
duration: 20s
continue: false
faults: [ { at: 5s, for: 10s, pinned: true, partition: isolate(api) } ]
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  b: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s), timeout: 1s }
expect:
  - availability(users) > 90%
