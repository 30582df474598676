# Command: limit
# Answer: 1650..1800
# Because: the primary does 4/10ms = 400 writes/s; the M/M/4 p99 is 100ms at 348 writes/s = 1740/s; replicas allow 2500/s
name: Primary with two read replicas
nodes:
  api:
    model: service
    count: 4
    params:
      cores: 4
      operations: { read: [ compute 0.5ms, call db.read ], write: [ compute 0.5ms, call db.write ] }
    calls: { db: { balance: read-replicas } }
  db:
    model: postgres
    count: 3
    params: { cores: 4, replication: async, servicePerReplica: 0ms, service: { read: exponential(4ms), write: exponential(10ms) } }
clients:
  users: { target: api, arrivals: poisson(1000/s), operations: { read: 80%, write: 20% }, keys: uniform(1M) }
expect:
  - p99(users.write) < 100ms
  - p99(users.read) < 100ms
