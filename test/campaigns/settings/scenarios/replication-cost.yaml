# Stores whose replication takes processor time.
duration: 2s
nodes:
  db:
    model: database
    count: 3
    params: { cores: 1, service: 1ms, servicePerSync: 1ms, servicePerReplica: 1ms, replicaService: 1ms }
  kv:
    model: replication/leader-follower
    count: 3
    params: { cores: 1, service: 1ms, servicePerSync: 1ms, servicePerReplica: 1ms, replicaService: 1ms }
clients:
  app: { target: db, arrivals: poisson(100/s), operations: { write: 100% } }
  users: { target: kv, arrivals: poisson(100/s), operations: { write: 100% } }
