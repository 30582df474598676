question: Do fewer than 1 % of serializable transactions abort?
nodes:
  db: { model: transactions/store, params: { isolation: serializable-snapshot, cores: 16, roundTrip: 1ms }, disk: { sync: 1ms } }
clients:
  app:
    target: db
    arrivals: poisson(600/s)
    keys: "zipf(5000, 0.9)"
    transactions: { update: "read-modify-write(reads=3, writes=2)", report: read-only(length=6) }
    operations: { update: 60%, report: 40% }
expect:
  - aborted(app) < 1%
