# Command: run
# Answer: FAIL
# Because: 2s of a short fault-to-recovery period (<40s) fail

faults: [ { at: 10s, for: 2s, crash: api, pinned: true } ]
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - availability(users) > 95%
