# Groups in zones that have more nodes than replicas.
duration: 3s
regions: { us: {} }
nodes:
  log: { model: streaming/log, count: 6, params: { partitions: 24 } }
  ring: { model: replication/leaderless, count: 4 }
  shards: { model: transactions/store, count: 9, params: { replicas: 3 } }
  cache: { model: caching/cache, count: 6, params: { replicas: 2 } }
clients:
  log-users: { target: log, arrivals: poisson(50/s), keys: uniform(100), operations: { write: 100% }, timeout: 1s }
  ring-users: { target: ring, arrivals: poisson(50/s), keys: uniform(100), operations: { write: 100% }, timeout: 1s }
  shards-users: { target: shards, arrivals: poisson(50/s), keys: uniform(100), operations: { write: 100% }, timeout: 1s }
  cache-users: { target: cache, arrivals: poisson(50/s), keys: uniform(100), operations: { read: 100% }, timeout: 1s }
