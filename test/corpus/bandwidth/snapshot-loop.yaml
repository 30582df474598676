# Command: run --no-advice
# Answer: FAIL
# Because: A snapshot takes 400 x 500 kB / 10 MB/s = 20 s, and the log is compacted every 5 s, so each snapshot needs another.
duration: 5min
runs: 3
warmUp: 4min
nodes:
  db: { model: consensus/raft, count: 3, params: { snapshotEvery: 25, heartbeat: 100ms, electionTimeout: "uniform(1s, 2s)" } }
network: { bandwidth: 10MB/s }
clients:
  app: { target: db, from: 5s, arrivals: constant(5/s), operations: { write: 100% }, keys: scan(400), requestSize: 500kB }
faults:
  - { at: 90s, for: 15s, crash: "random(follower(db))", pinned: true }
expect:
  - max(db.replication-lag) < 5s
