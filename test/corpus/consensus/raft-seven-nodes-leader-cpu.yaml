# Command: run
# Answer: FAIL
# Because: 100/s × 1 ms + (100 batches + 20 heartbeats)/s × 6 × 0.5 ms is 46 %.
nodes:
  db: { model: consensus/raft, count: 7, params: { cores: 1, service: 1ms, servicePerReplica: 0.5ms, replicaService: 0.5ms } }
clients:
  users: { target: db, arrivals: poisson(100/s), operations: { write: 100% } }
expect:
  - utilisation(db.cores) < 30%
