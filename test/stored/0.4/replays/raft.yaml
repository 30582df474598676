# linearizable(app) fails. Found by
#   foretell hunt raft.yaml --seed 1 --runs 2500
# with seed 717; shrunk from 4 faults and 339 operations to 2 faults and 2 operations.
# This scenario changes app.timeout from 150ms to 67ms, app.balance from sticky to random,
# db.driftBound from 0 to 1%.
#
# No order of the operations on key 0 explains "read null" of app#0 (event 2), served by db/3, which
# completed at 0.532 s. Every valid order of the earlier operations leaves the cas-register as 10. The
# last place where this operation fits is before "write 10" of app#0 (event 0). The operation of event
# 0 completed at 0.499 s, before this operation was invoked (at 0.53 s). No other operation was in
# progress at that time. The read of nothing at 0.53 s was stale by 31.0 ms (1 version), served by
# db/3, cut off since 0.37 s.
#
# app#0 read nothing from key 0. The read began at 0.53 s, 31.0 ms after app#0 had completed a write
# of 10. The response came from db/3. At 0.532 s db/3 had role leader and term 1. db/1 was leader
# (since 0.483752 s), db/3 was leader (since 0.362265 s). Active faults: partition isolate(db/3) at
# 370ms for 170ms (hit db/3).
#
# digest 0a65c834c9a07290 with foretell 0.4.0
name: linearizable(app) in Raft with a lease
question: Does linearizable(app) hold?
duration: 540ms
continue: false
seed: "717"
runs: 1
nodes:
  db:
    model: consensus/raft
    count: 3
    params:
      reads: lease
    clock:
      drift: uniform(0, 90%)
clients:
  app:
    target: db
    timeout: 67ms
    balance: random
    schedule:
      - { at: 480ms, f: write, key: 0, value: 10, to: db/1 }
      - { at: 530ms, f: read, key: 0, to: db/3 }
faults:
  - { at: 0s, for: 380ms, partition: isolate(db/2) }
  - { at: 370ms, for: 170ms, partition: isolate(db/3), pinned: true }
expect:
  - linearizable(app)
