# yaml-language-server: $schema=../foretell.schema.json
#
# The node db/1 is Byzantine. It runs as two copies, one on each side of a partition, and each side has a client.
#
#     foretell sweep scenarios/consensus/byzantine-twins.yaml
#
# Two quorums of q among n nodes share at least 2q - n nodes, and safety needs an honest node among them.
#
# - PBFT has quorums of 3 among 4, which share 2 nodes. With one twin, only one side has a quorum.
# - With two twins, each side has one honest node and two copies. Both sides commit, and the honest nodes disagree.
# - Raft has quorums of 2 among 3, which share 1 node. One twin gives each side a majority.
name: Raft and PBFT with Byzantine nodes
question: How many Byzantine nodes does it take to make the honest nodes disagree?
duration: 3s
nodes:
  db: { model: consensus/pbft, count: 4 }
network:
  latency: 1ms
clients:
  app:
    count: 2
    target: db
    arrivals: poisson(40/s)
    operations: { read: 30%, write: 70% }
    keys: uniform(2)
    timeout: 100ms
    attempts: unlimited
    deadline: 1s
faults:
  - { at: 0s, for: 2s, twin: db/1, with: [db/3, app/2] }
  - { at: 0s, for: 2s, partition: 'split([db/3, app/2], [db/2, db/4, app/1])' }
expect:
  - invariant(db)
  - linearizable(app)
sweep:
  system:
    PBFT with one twin: {}
    PBFT with two twins:
      faults:
        - { at: 0s, for: 2s, twin: [db/1, db/2], with: [db/3, app/2] }
        - { at: 0s, for: 2s, partition: 'split([db/3, app/2], [db/4, app/1])' }
    Raft with one twin:
      nodes.db.model: consensus/raft
      nodes.db.count: 3
      faults:
        - { at: 0s, for: 2s, twin: db/1, with: [db/3, app/2] }
        - { at: 0s, for: 2s, partition: 'split([db/3, app/2], [db/2, app/1])' }
    Raft without a twin:
      nodes.db.model: consensus/raft
      nodes.db.count: 3
      faults:
        - { at: 0s, for: 2s, partition: 'split([db/3, app/2], [db/2, app/1])' }
