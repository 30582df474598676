# Command: run
# Answer: PASS
# Because: 58/60 = 96.7%
duration: 60s
faults: [ { at: 10s, for: 2s, crash: api, pinned: true } ]
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - availability(users) > 95%
