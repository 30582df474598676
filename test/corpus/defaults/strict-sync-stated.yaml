# Command: run
# Answer: FAIL
# Because: 5 of 60s work
duration: 60s
faults: [ { at: 5s, crash: replica(db), pinned: true } ]
nodes:
  db: { model: database, count: 2, params: { replication: sync, failoverAfter: 1s, strictSync: true } }
clients:
  users: { target: db, arrivals: constant(10/s), operations: { write: 100% } }
expect:
  - availability(users) > 60%
