# invariant(db): agreement fails. Found by
#   foretell hunt vr.yaml --seed 1 --runs 2500
# with seed 425; shrunk from 3 faults and 147 operations to 6 faults and 2 operations.
# This scenario changes app.timeout from 150ms to 190ms, app.attempts from unlimited to 2.
#
# agreement violated on db/2: db/2 decided write(0, 31) (operation 2 of session 0) for slot 1, but
# db/3 had decided write(0, 25) (operation 1 of session 0)
#
# At 1.163 s db/2 had term 4 and role leader. db/2 was leader (since 1.111873 s). No fault was active
# at that time. The last fault, partition isolate(db/1) at 1097ms for 53ms (hit db/1), had ended at
# 1.15 s.
#
# digest 253e00f6bdff5c20 with foretell 0.5.0
name: "invariant(db): agreement in Viewstamped Replication with a published error"
question: "Does invariant(db): agreement hold?"
duration: 1200ms
continue: false
seed: "12"
runs: 1
nodes:
  db:
    model: consensus/vr
    count: 3
    params:
      flaw: state-transfer
clients:
  app:
    target: db
    timeout: 190ms
    deadline: 500ms
    attempts: 2
    schedule:
      - { at: 723ms, f: write, key: 0, value: 25, to: db/3 }
      - { at: 970ms, f: write, key: 0, value: 31, to: [ db/1, db/2 ] }
faults:
  - { at: 170ms, for: 770ms, hold: isolate(db/1), pinned: true }
  - { at: 480ms, for: 240ms, hold: isolate(db/3), pinned: true }
  - { at: 750ms, for: 190ms, partition: isolate(db/3), pinned: true }
  - { at: 946ms, for: 104ms, partition: isolate(db/1), pinned: true }
  - { at: 1090ms, for: 10ms, drop-next: db/3, from: db/1, message: prepare, pinned: true }
  - { at: 1097ms, for: 53ms, partition: isolate(db/1), pinned: true }
expect:
  - invariant(db.agreement)
