# yaml-language-server: $schema=../foretell.schema.json
#
# This scenario has the same faults as leader-async-failover.yaml. A leader that is cut off cannot acknowledge any more
# writes. A failover needs the votes of two nodes. At least one of the two has all acknowledged writes, and that node
# becomes the leader.
name: A semi-synchronous failover loses nothing
question: Are acknowledged writes kept in a failover if one follower has each of them on disk?
duration: 20s
runs: 5
nodes:
  db:
    model: replication/leader-follower
    count: 3
    params: { replication: semi-sync, acks: 1 }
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
