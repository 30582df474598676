# yaml-language-server: $schema=../foretell.schema.json
#
# Three voters and three spare servers. The spare ones join, and the old ones leave in the next change, among them the
# leader, which steps down when the new members are committed. In the second half a change begins just before the leader
# is cut off; the next leader must complete or undo it.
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
  # Clients that do not remember the leader: some still call the old one when it is cut off.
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
