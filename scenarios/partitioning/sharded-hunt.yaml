# yaml-language-server: $schema=../foretell.schema.json
#
# The store has a coordinator, three members and a spare node, and keeps one, two or three copies of each slot. The
# membership changes continuously, so that slots are nearly always moving, a few keys at a time. A node that is silent
# for a third of a second is declared dead, often wrongly. Towards the end of the run, a node fails permanently. The
# system is small and runs are short, so that a hunt can try many seeds.
name: A sharded store, hunted
question: Is a sharded store linearizable under all faults while its slots move?
duration: 4s
# maxEvents ends the run if a bug makes the protocol send messages endlessly.
maxEvents: 60000
nodes:
  db:
    model: partitioning/sharded-store
    count: 5
    params:
      initialMembers: 3
      slots: 3
      replicas: 2
      virtualNodes: 8
      chunk: 2
      moveRate: 100KiB/s
      service: exponential(1ms)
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
    until: 3.6s
    balance: random
faults:
  - { at: 300ms, request: coordinator(db), f: change-membership, nodes: [db/4, db/5] }
  - { at: 330ms, for: 150ms, crash: giving(db) }
  - { at: 700ms, every: 300ms, until: 2.5s, request: coordinator(db), f: change-membership, nodes: 'random(db, 3)' }
  - { at: 2.2s, crash: 'random(others(coordinator(db)))' }
expect:
  - linearizable(app)
  - invariant(db)
hunt:
  faults: 3..10
  kinds: [partition, hold, crash, restart, pause, degrade, disk, request]
  vary:
    nodes.db.params.replicas: [1, 2, 3]
    nodes.db.params.partitioner: [ring, modulo]
    nodes.db.params.routing: [forward, redirect]
