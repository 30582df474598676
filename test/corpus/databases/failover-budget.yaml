# Command: run
# Answer: FAIL
# Because: Writes fail for 30 s of 300 s: availability about 90 %.
question: Do writes stay 99 % available over five minutes with a 30 s failover?
duration: 5m
nodes:
  db: { model: database, count: 2, params: { replication: async, failoverAfter: 30s, service: 5ms } }
clients:
  app: { target: db, arrivals: poisson(30/s), operations: { write: 100% } }
faults:
  - { at: 60s, crash: primary(db) }
expect:
  - availability(app) > 99%
