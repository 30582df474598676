# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. The leader is cut off from the followers but not from its clients, and keeps acknowledging writes that
# no follower has. The failover loses these writes. The protocol's invariants still hold, because asynchronous
# replication does not promise to keep them. --verbose shows the number of lost writes and the length of the
# outage of each failover. With semi-synchronous replication (leader-semi-sync-failover.yaml), no write is lost.
name: An asynchronous failover loses writes
question: How many acknowledged writes does a failover lose when followers lag behind, and how long does it take?
duration: 20s
runs: 5
nodes:
  db:
    model: replication/leader-follower
    count: 3
    params: { replication: async }
    disk: { sync: 'uniform(0.2ms, 2ms)' }
network:
  latency: lognormal(p50=1ms, p99=8ms)
clients:
  app:
    count: 10
    target: db
    arrivals: poisson(200/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(20)
    timeout: 200ms
    attempts: unlimited
    deadline: 1s
faults:
  - { at: 5s, for: 3s, partition: 'split(leader(db), others(leader(db)))' }
  - { at: 14s, for: 2s, crash: leader(db), disk: lose }
expect:
  - linearizable(app)
  - invariant(db)
  - availability(app) > 90%
report: [dashboard, operations, measures]
