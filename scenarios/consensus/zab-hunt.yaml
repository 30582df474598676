# yaml-language-server: $schema=../foretell.schema.json
#
# The protocol is correct. docs/explanation/accuracy.md says how often this hunt finds the flaws that were
# injected into it.
name: ZAB, hunted
question: Does ZAB stay correct under all faults?
duration: 5s
nodes:
  db:
    model: consensus/zab
    count: 3
    disk: { sync: 'uniform(0.2ms, 2ms)' }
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
