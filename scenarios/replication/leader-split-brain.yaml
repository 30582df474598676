# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. Without fencing no node rejects the old leader, and the new one needs no majority. Both acknowledge
# writes, each with its own followers, and the writes of one side are lost when the partition ends. With `--set
# nodes.db.params.fencing=true` the side without a majority cannot acknowledge writes, and the run passes.
name: Split brain
question: What happens if a follower takes over while the old leader still has another follower?
duration: 15s
runs: 5
nodes:
  db:
    model: replication/leader-follower
    count: 5
    params: { replication: semi-sync, acks: 1, fencing: false }
    disk: { sync: 'uniform(0.2ms, 2ms)' }
network:
  latency: lognormal(p50=1ms, p99=8ms)
clients:
  app:
    count: 10
    target: db
    arrivals: poisson(100/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(5)
    timeout: 200ms
    attempts: unlimited
    deadline: 1s
    balance: random
faults:
  - { at: 5s, for: 4s, partition: 'halves(db)' }
expect:
  - linearizable(app)
report: [dashboard, operations, measures]
