# Command: hunt --runs 60 --no-shrink --no-advice
# Answer: finds linearizable
# Because: the primary acknowledges a write before it replicates it, so a promoted replica can lack that write.
duration: 2min
nodes:
  db: { model: database, count: 3, params: { cores: 8, service: { read: 1ms, write: 2ms }, replication: async, failoverAfter: 10s } }
clients:
  app: { target: db, arrivals: poisson(2000/s), operations: { read: 80%, write: 20% }, keys: "zipf(100k, 1)" }
expect:
  - linearizable(app)
