name: Failover
question: Can a database with asynchronous replicas lose a write that it has acknowledged?
duration: 10s
nodes:
  db: { model: database, count: 3, params: { replication: async, failoverAfter: 1s } }
clients:
  app: { target: db, arrivals: poisson(50/s), operations: { read: 50%, write: 50% } }
expect:
  - linearizable(app)
