# yaml-language-server: $schema=../../../scenarios/foretell.schema.json
#
# EXPECTED: fail. The leader and its clients are in the east, and both asynchronous followers are in the west. The regions
# are partitioned for 3 s. After 1 s the followers elect a leader, while the old one continues to acknowledge writes.
# All writes that it acknowledged during the partition are lost when the regions reconnect.
#
# A failure detector that waits longer than the partition lasts promotes no follower and loses nothing:
# `--set nodes.db.params.electionTimeout=5s`. In exchange, writes fail for longer when the leader really crashes.
name: A short partition promotes a lagging replica
question: How many acknowledged writes does an automatic failover lose if the partition lasts only three seconds?
duration: 12s
runs: 3
regions:
  east: { rtt: { west: 60ms } }
  west: {}
network: { latency: 0.25ms }
nodes:
  db:
    model: replication/leader-follower
    count: 3
    placement: [east, west, west]
    params: { replication: async, electionTimeout: 'uniform(1s, 1.2s)' }
clients:
  app:
    target: db
    placement: east
    arrivals: poisson(100/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(20)
    attempts: unlimited
    timeout: 300ms
    deadline: 2s
faults:
  - { at: 4s, for: 3s, partition: 'split(region(east), region(west))' }
expect:
  - rpo(db) < 1s
  - rto(app) < 5s
  - invariant(db)
report: [dashboard, leadership, measures]
