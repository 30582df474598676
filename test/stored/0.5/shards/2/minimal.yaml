# linearizable(app) fails. Found by
#   foretell hunt failover.yaml --seed 1 --runs 6 --all --shard 2/2
# with seed 4; shrunk from 3 faults and 500 operations to 1 fault and 2 operations.
#
# No order of the operations on key 0 explains "read null" of app#0 (event 2), served by db/2, which
# completed at 1.013 s. Every valid order of the earlier operations leaves the cas-register as 13. The
# last place where this operation fits is before "write 13" of app#0 (event 0). The operation of event
# 0 completed at 0.984 s, before this operation was invoked (at 1.01 s). No other operation was in
# progress at that time. The read of nothing at 1.01 s was stale by 26.0 ms (1 version), served by
# db/2, cut off from 0.1 s to 1 s.
#
# app#0 read nothing from key 0. The read began at 1.01 s, 26.0 ms after app#0 had completed a write
# of 13. The response came from db/2. At 1.013 s db/2 had role leader and epoch 8. db/2 was leader
# (since 1.010796 s). No fault was active at that time. The last fault, partition isolate(replica(db))
# at 100ms for 900ms (hit db/2, db/3), had ended at 1 s.
#
# digest 9427c748de72b0e3 with foretell 0.5.0
name: linearizable(app) in Failover
question: Does linearizable(app) hold?
duration: 1100ms
continue: false
seed: "4"
runs: 1
nodes:
  db:
    model: database
    count: 3
    params:
      failoverAfter: 1s
clients:
  app:
    target: db
    timeout: 1s
    schedule:
      - { at: 980ms, f: write, key: 0, value: 13, to: db/1 }
      - { at: 1010ms, f: read, key: 0, to: db/2 }
faults:
  - { at: 100ms, for: 900ms, partition: isolate(replica(db)), pinned: true }
expect:
  - linearizable(app)
