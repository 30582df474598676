# Command: run --no-advice
# Answer: FAIL
# Because: The follower misses 400 entries, so it needs a snapshot. 100 GB at 1 Gbit/s take 800 s.
duration: 60s
runs: 3
warmUp: 5s
nodes:
  db:
    model: consensus/raft
    count: 3
    bandwidth: 1Gbps
    params: { snapshotEvery: 100, engine: { kind: b-tree, stored: 100GB, cache: 8GB, disk: { iops: 3000 } } }
clients:
  app: { target: db, arrivals: constant(20/s), operations: { write: 100% }, requestSize: 1kB }
faults:
  - { at: 10s, for: 20s, crash: "random(follower(db))", pinned: true }
expect:
  - max(db.replication-lag) < 25s
