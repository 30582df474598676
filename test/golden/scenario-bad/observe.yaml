nodes:
  db: { model: consensus/raft, count: 3 }
clients:
  app: { target: db, arrivals: poisson(100/s) }
observe:
  - linearizable(ap)
  - liniarizable(app)
  - { p99: 3ms }
