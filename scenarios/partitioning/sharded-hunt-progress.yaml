# yaml-language-server: $schema=../foretell.schema.json
#
# As `sharded-hunt.yaml`, but all faults end, and then an operation must succeed within 1.5 s. There is a single slot,
# so that a stuck slot is not hidden by others. No node fails permanently: nodes that are only cut off are replaced too,
# and the last copy of a slot could be lost.
name: A sharded store recovers, hunted
question: Does a sharded store become available again after faults?
duration: 5s
# The limit on events stops a broken protocol that sends messages endlessly.
maxEvents: 80000
nodes:
  db:
    model: partitioning/sharded-store
    count: 5
    params:
      initialMembers: 3
      slots: 1
      replicas: 2
      virtualNodes: 8
      chunk: 2
      moveRate: 100KiB/s
      # Short service times, so that abandoned requests do not keep a server busy.
      service: exponential(100us)
      heartbeat: 100ms
      nodeTimeout: 350ms
    disk: { sync: 'uniform(0.5ms, 8ms)' }
network:
  latency: lognormal(p50=1ms, p99=8ms)
  duplicate: 1%
clients:
  app:
    count: 5
    target: db
    arrivals: poisson(50/s)
    operations: { read: 40%, write: 40%, cas: 20% }
    keys: uniform(6)
    timeout: 150ms
    attempts: unlimited
    deadline: 500ms
    balance: random
faults:
  - { at: 300ms, request: coordinator(db), f: change-membership, nodes: [db/4, db/5] }
  - { at: 700ms, every: 300ms, until: 2.5s, request: coordinator(db), f: change-membership, nodes: 'random(db, 3)' }
expect:
  - linearizable(app)
  - invariant(db)
hunt:
  faults: 3..10
  # No slow disks: a sync that has begun may take longer than the limit.
  kinds: [partition, hold, crash, restart, pause, degrade]
  progress: 1500ms
  vary:
    nodes.db.params.replicas: [1, 2, 3]
    nodes.db.params.routing: [forward, redirect]
