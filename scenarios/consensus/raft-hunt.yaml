# yaml-language-server: $schema=../foretell.schema.json
#
# The system is small and runs are short, so that a hunt can try hundreds of seeds per second. Nodes take a snapshot
# every few entries and send small batches. Two spare nodes are available for membership changes.
name: Raft, hunted
question: Does Raft stay correct under all faults?
duration: 4s
# maxEvents ends the run if a bug makes the protocol send messages endlessly.
maxEvents: 40000
nodes:
  db:
    model: consensus/raft
    count: 5
    params: { initialMembers: 3, reads: read-index, snapshotEvery: 12, maxBatch: 4, pipeline: 4, driftBound: 20% }
    clock: { drift: 'uniform(0%, 15%)' }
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
    keys: uniform(3)
    timeout: 150ms
    attempts: unlimited
    deadline: 500ms
    until: 3.6s
expect:
  - linearizable(app)
  - invariant(db)
hunt:
  faults: 3..12
  vary:
    nodes.db.params.reads: [read-index, lease, log]
    nodes.db.params.initialMembers: [3, 5]
