# Command: run
# Answer: PASS
# Because: only api-b should be cut; the fallback answers in 100ms < 1s: 100%
duration: 20s
continue: false
faults: [ { at: 5s, for: 10s, pinned: true, degrade: api, to: b, loss: 100% } ]
nodes:
  api: { model: service, params: { operations: [ call b ] }, calls: { b: { timeout: 100ms, fallback: value(null) } } }
  b: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(10/s), timeout: 1s }
expect:
  - availability(users) > 90%
