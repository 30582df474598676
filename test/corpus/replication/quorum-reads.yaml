# Command: run
# Answer: PASS
# Because: a read asks 2 of 3 replicas: 75/s x 2 x 10 ms / 3 = 50 %.
duration: 60s
warmUp: 5s
nodes:
  db:
    model: replication/leaderless
    count: 3
    params: { replicas: 3, r: 2, w: 2, conflicts: lww, readRepair: blocking, sendTo: quorum, cores: 1, service: 10ms }
clients:
  app: { target: db, arrivals: poisson(75/s), operations: { read: 100% }, balance: round-robin }
expect:
  - utilisation(db.cores) < 60%
