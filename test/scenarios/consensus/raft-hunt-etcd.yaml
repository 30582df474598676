# yaml-language-server: $schema=../../../scenarios/foretell.schema.json
#
# Short timeouts let a run of 4 s have several elections.
name: Raft like etcd, hunted
question: Do forwarded writes and reads at followers stay linearizable under all faults?
duration: 4s
maxEvents: 60000
nodes:
  db:
    model: consensus/raft
    count: 5
    params: { like: etcd@3.5, heartbeat: 50ms, electionTimeout: 'uniform(150ms, 300ms)', initialMembers: 3, snapshotEvery: 12, maxBatch: 4, pipeline: 4 }
    disk: { sync: 'uniform(0.2ms, 5ms)' }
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
    nodes.db.params.preVote: [true, false]
    nodes.db.params.initialMembers: [3, 5]
