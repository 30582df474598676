# yaml-language-server: $schema=../foretell.schema.json
#
# A snapshot of 100 MB takes 10 s, in which 50 writes arrive. If the leader compacts its log more often than that, the follower needs
# another snapshot after each one, and never catches up.
name: A Raft follower needs one snapshot after another
question: How much log must Raft keep for a restarted follower to catch up?
duration: 70s
warmUp: 2s
nodes:
  db: { model: consensus/raft, count: 3, params: { snapshotEvery: 1000, heartbeat: 100ms, electionTimeout: 'uniform(1s, 2s)' } }
network: { bandwidth: 10MB/s }
clients:
  app: { target: db, from: 2s, arrivals: constant(5/s), operations: { write: 100% }, keys: scan(100), requestSize: 1MB }
faults:
  - { at: 25s, for: 5s, crash: random(follower(db)), pinned: true }
expect:
  - max(db.replication-lag) < 10s
sweep:
  nodes.db.params.snapshotEvery: [ 20, 120, 1000 ]
