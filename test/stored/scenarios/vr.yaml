name: Viewstamped Replication with a published error
question: Does Viewstamped Replication stay correct under all faults?
duration: 5s
nodes:
  db:
    model: consensus/vr
    count: 3
    params: { flaw: state-transfer }
network:
  latency: lognormal(p50=1ms, p99=8ms)
clients:
  app:
    count: 5
    target: db
    arrivals: poisson(100/s)
    operations: { read: 40%, write: 40%, cas: 20% }
    keys: uniform(3)
    timeout: 150ms
    attempts: unlimited
    deadline: 500ms
expect:
  - linearizable(app)
  - invariant(db)
