# linearizable(app) fails. Found by
#   foretell hunt failover.yaml --seed 1 --runs 2000
# with seed 1; shrunk from 12 faults and 499 operations to 1 fault and 3 operations.
# This scenario changes db.count from 3 to 2, app.timeout from 1s to 200ms.
#
# No order of the operations on key 0 explains "read null" of app#1 (event 4), served by db/2, which
# completed at 1.051496 s. Every valid order of the earlier operations leaves the cas-register as 2.
# The last place where this operation fits is before "write 1" of app#0 (event 0). The operation of
# event 0 completed at 1.007156 s, before this operation was invoked (at 1.048496 s). No other
# operation was in progress at that time. The read of nothing at 1.048496 s was stale by 41.3 ms (2
# versions), served by db/2, while partition isolate(primary(db)) at 100ms was active (since 0.1 s).
#
# app#1 read nothing from key 0. The read began at 1.048496 s, 41.3 ms after app#0 had completed a
# write of 1. The response came from db/2. At 1.051496 s db/2 had role leader and epoch 5. db/1 was
# leader (since 0 s), db/2 was leader (since 1.007345 s). Active faults: partition
# isolate(primary(db)) at 100ms (hit db/1).
#
# digest 83c06fbb52912fcf with foretell 0.5.0
name: linearizable(app) in Failover
question: Does linearizable(app) hold?
duration: 1100ms
continue: false
seed: "1"
runs: 1
nodes:
  db:
    model: database
    count: 2
    params:
      failoverAfter: 1s
clients:
  app:
    target: db
    arrivals: poisson(50/s)
    operations: { read: 50%, write: 50% }
    keys: uniform(1)
    timeout: 200ms
    from: 1s
    maxOperations: 3
faults:
  - { at: 100ms, partition: isolate(primary(db)), pinned: true }
expect:
  - linearizable(app)
