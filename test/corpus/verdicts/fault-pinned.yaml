# Command: run
# Answer: PASS
# Because: 25..30s misses 20, 40, 60s
duration: 70s
continue: false
faults: [ { at: 25s, for: 5s, crash: api, pinned: true } ]
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: "every(20s, batch=20)" }
expect:
  - availability(users) > 90%
