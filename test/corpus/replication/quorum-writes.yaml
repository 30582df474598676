# Command: run
# Answer: FAIL
# Because: all 3 replicas store each write: 75/s x 10 ms = 75 %.
duration: 60s
warmUp: 5s
nodes:
  db:
    model: replication/leaderless
    count: 3
    params: { replicas: 3, r: 2, w: 2, conflicts: lww, readRepair: blocking, sendTo: quorum, cores: 1, service: 10ms }
clients:
  app: { target: db, arrivals: poisson(75/s), operations: { write: 100% }, keys: uniform(200), balance: round-robin }
expect:
  - utilisation(db.cores) < 60%
