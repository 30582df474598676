# Command: run --no-advice
# Answer: FAIL
# Because: A leader that is handing over drops forwarded writes. In etcd 3.5.16, they failed after 7 s.
duration: 20s
warmUp: 4s
runs: 5
nodes:
  db: { model: consensus/raft, count: 3, params: { like: etcd }, disk: { sync: 10ms } }
clients:
  app: { count: 16, target: db, arrivals: closed(think=10ms), operations: { write: 100% }, timeout: 10s, from: 4s, balance: random }
faults:
  - { at: 8s, request: leader(db), f: transfer, pinned: true }
expect:
  - max(app) < 1s
  - error-rate(app) < 0.01%
