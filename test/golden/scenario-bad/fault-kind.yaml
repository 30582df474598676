nodes: { db: { model: consensus/raft, count: 5 } }
faults:
  - { at: 1s, partitoin: halves(db) }
  - { at: 1s }
  - { at: 1s, crash: db/1, pause: db/2 }
  - crash db/1
  - { at: 1s, partition: db/1 }
  - { at: 1s, partition: isolat(db/1) }
  - { at: 1s, crash: db/1, disk: teer }
  - { at: 1s, slow: db/1 }
  - { at: 1s, slow: db/1, delay: 20ms }
  - { at: 1s, slow: db/1, by: 20ms }
  - { at: 1s, clock: db/1 }
  - { at: 1s, disk: db/1, sinc: 50ms }
  - { at: 1s, request: leader(db) }
  - { at: 1s, restart: db/1, for: 5s }
