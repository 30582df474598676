# yaml-language-server: $schema=../foretell.schema.json
#
# The protocol is correct by default. To hunt for a published error, set the parameter flaw to
# state-transfer or diskless-recovery; see docs/explanation/accuracy.md.
name: Viewstamped Replication, hunted
question: Does Viewstamped Replication stay correct under all faults?
duration: 5s
nodes:
  db:
    model: consensus/vr
    count: 3
    params: { flaw: none }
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
