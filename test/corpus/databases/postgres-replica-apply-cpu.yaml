# Command: run
# Answer: FAIL
# Because: A replica has (100 reads/s × 8 ms + 100 writes/s × 6 ms) / 2 cores = 70 %.
nodes:
  db: { model: postgres, count: 3, params: { cores: 2, service: { read: 8ms, write: 8ms }, replicaService: 6ms } }
clients:
  readers: { target: db, arrivals: poisson(200/s), operations: { read: 100% }, balance: read-replicas, keys: uniform(100k) }
  writers: { target: db, arrivals: poisson(100/s), operations: { write: 100% }, keys: uniform(100k) }
expect:
  - utilisation(db.cores) < 55%
