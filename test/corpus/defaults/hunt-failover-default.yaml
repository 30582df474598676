# Command: hunt
# Answer: finds linearizable(app)
# Because: An asynchronous failover loses writes, and the default failoverAfter of 30 s is longer than the run.
duration: 10s
nodes:
  db: { model: database, count: 3, params: { replication: async } }
clients:
  app: { target: db, arrivals: poisson(50/s), operations: { read: 50%, write: 50% } }
expect:
  - linearizable(app)
