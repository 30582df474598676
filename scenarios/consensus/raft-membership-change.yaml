# yaml-language-server: $schema=../foretell.schema.json
#
# The cluster has three voters and three spare servers. The first change adds the spare servers, and the second removes
# the original ones, including the leader. The leader steps down when the new configuration is committed. Later in the
# run, another change begins just before the leader is cut off. The next leader must complete or undo that change.
name: Raft moves to new servers
question: Can a Raft store move to new servers during operation, and at what cost?
duration: 40s
runs: 10
nodes:
  db: { model: consensus/raft, count: 6, params: { initialMembers: 3, snapshotEvery: 500 } }
network:
  latency: lognormal(p50=1ms, p99=5ms)
  loss: 0.1%
clients:
  app:
    count: 10
    target: db
    arrivals: poisson(200/s)
    operations: { read: 50%, write: 40%, cas: 10% }
    keys: uniform(20)
    timeout: 300ms
    attempts: unlimited
    deadline: 1s
  # These clients do not remember the leader, so some of their calls reach the old leader while it is cut off.
  anybody:
    count: 10
    target: db
    arrivals: poisson(100/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(20)
    timeout: 100ms
    attempts: unlimited
    deadline: 1s
    balance: random
faults:
  - { at: 5s, request: leader(db), f: change-membership, nodes: db }
  - { at: 10s, request: leader(db), f: change-membership, nodes: [db/4, db/5, db/6] }
  - { at: 15s, request: leader(db), f: transfer }
  - { at: 20s, request: leader(db), f: change-membership, nodes: [db/1, db/2, db/3, db/4, db/5] }
  - { at: 20.003s, for: 3s, partition: 'split(leader(db), others(leader(db)))' }
  - { at: 30s, request: leader(db), f: change-membership, nodes: [db/1, db/2, db/3] }
  - { at: 30.003s, for: 1s, crash: leader(db) }
expect:
  - linearizable(app)
  - invariant(db)
  - availability(app) > 90%
