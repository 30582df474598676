nodes: { db: { model: consensus/raft, count: 5 } }
clients: { app: { target: db, arrivals: poisson(200/s) } }
expect:
  - linearizible(app)
  - linearizable(ap)
  - linearizable(db)
  - linearizable(app.write)
  - p99(app.wirte) < 50ms
  - p99(app) < 50
  - p99(app) < 5%
  - p99(app) == 50ms
  - p99(app)
  - p99 < 50ms
  - p100(app) < 50ms
  - availability(app) > 90% outside fault
  - error-rate(app) < 101%
  - throughput(app) > 150
  - invariant(db.election-safty)
  - invariant(app)
  - invariant(db) extra
  - 5
  - invariant(db) during faults
