# Command: run
# Answer: PASS
# Because: a few seconds of 60 lost
duration: 60s
faults: [ { at: 5s, crash: replica(db), pinned: true } ]
nodes:
  db: { model: database, count: 2, params: { replication: sync, failoverAfter: 1s } }
clients:
  users: { target: db, arrivals: constant(10/s), operations: { write: 100% } }
expect:
  - availability(users) > 60%
