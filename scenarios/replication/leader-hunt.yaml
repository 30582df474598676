# yaml-language-server: $schema=../foretell.schema.json
#
# The system is small and runs are short, so that a hunt can try many seeds. Reads at the leader are linearizable, and
# no failover loses a write.
name: Leader and followers, hunted
question: Is a store with fencing and semi-synchronous followers linearizable under all faults?
duration: 4s
nodes:
  db:
    model: replication/leader-follower
    count: 3
    params: { replication: sync, reads: leader, fencing: true }
    disk: { sync: 'uniform(0.2ms, 2ms)' }
network:
  latency: lognormal(p50=1ms, p99=8ms)
  duplicate: 1%
clients:
  app:
    count: 5
    target: db
    arrivals: poisson(50/s)
    operations: { read: 40%, write: 40%, cas: 20% }
    keys: uniform(2)
    timeout: 150ms
    attempts: unlimited
    deadline: 500ms
    until: 3.6s
expect:
  - linearizable(app)
  - invariant(db)
hunt:
  vary: { nodes.db.params.replication: [sync, semi-sync], nodes.db.params.detector: [timeout, phi] }
