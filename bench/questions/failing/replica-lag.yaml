question: Do the replicas keep up with the writes of a sale?
nodes:
  api:
    model: service
    count: 4
    params:
      cores: 2
      operations: { view: [ compute 1ms, call db.read ], buy: [ compute 2ms, call db.write ] }
    calls: { db: { balance: read-replicas } }
  db: { model: postgres, count: 3, params: { cores: 16, service: { read: 2ms, write: 4ms }, applyTime: 1.5ms } }
clients:
  users: { target: api, arrivals: poisson(2400/s), operations: { view: 70%, buy: 30% }, keys: uniform(500k) }
expect:
  - p99(db.replication-lag) < 500ms
  - p99(users) < 50ms
