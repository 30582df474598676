# Command: size --vary nodes.db.count=2..8
# Answer: 5
# Because: 200/s x 24 ms = 4.8 cores; 3 replicas 80 %, 4 replicas 60 %; plus the primary
duration: 40s
nodes:
  db: { model: postgres, params: { cores: 2, service: { read: 24ms, other: 5ms } } }
clients:
  reports: { target: db, arrivals: poisson(200/s), operations: { read: 100% }, balance: read-replicas }
expect:
  - utilisation(db.cores) < 70%
