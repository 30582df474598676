# Command: run
# Answer: FAIL
# Because: A write waits 25 ms for the current sync, and 50 ms for its own.
nodes:
  db: { model: consensus/raft, count: 3, params: { like: etcd } }
clients:
  users: { target: db, arrivals: poisson(100/s), operations: { write: 100% } }
faults:
  - { at: 10s, for: 20s, disk: leader(db), sync: 50ms }
expect:
  - p50(users) < 30ms during faults
