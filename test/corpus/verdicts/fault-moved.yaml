# Command: run
# Answer: FAIL
# Because: moved onto a batch it loses 1 of 3
duration: 70s
continue: false
faults: [ { at: 25s, for: 5s, crash: api } ]
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: "every(20s, batch=20)" }
expect:
  - availability(users) > 90%
