# Command: run
# Answer: PASS
# Because: The transfer takes a few ms, and a refused request is retried after 50 ms. An election would take 1.3 s.
nodes:
  db: { model: consensus/raft, count: 3, params: { like: etcd } }
clients:
  users: { target: db, arrivals: poisson(100/s), operations: { write: 100% }, timeout: 1s, attempts: 5, backoff: constant(50ms) }
faults:
  - { at: 12s, for: 5s, crash: leader(db), graceful: true }
expect:
  - p99(users) < 500ms in every 10s
