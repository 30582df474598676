# yaml-language-server: $schema=../foretell.schema.json
#
# The protocol is correct by default. To hunt for a published error, set the parameter flaw to
# accept-without-promise; see docs/explanation/accuracy.md.
name: Multi-Paxos, hunted
question: Does Multi-Paxos stay correct under all faults?
duration: 5s
nodes:
  db:
    model: consensus/paxos
    count: 3
    params: { flaw: none }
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
