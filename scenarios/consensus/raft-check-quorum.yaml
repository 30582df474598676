# yaml-language-server: $schema=../foretell.schema.json
#
# One node is down, and the leader db/1 reaches only db/2. The nodes db/2, db/3 and db/4 are a connected majority, but db/2
# refuses to vote while it receives heartbeats. Only the quorum check makes the leader step down and end the outage.
name: A Raft leader reaches only one follower
question: Does a connected majority elect a new leader if the old one does not check its quorum?
duration: 30s
warmUp: 4s
nodes:
  db: { model: consensus/raft, count: 5 }
clients:
  app: { target: db, arrivals: poisson(20/s), operations: { write: 100% }, timeout: 500ms, attempts: 5 }
faults:
  - { at: 2s, request: leader(db), f: transfer, nodes: db/1, pinned: true }
  - { at: 5s, crash: db/5, pinned: true }
  - { at: 6s, partition: 'split(db/1, db/3)', pinned: true }
  - { at: 6s, partition: 'split(db/1, db/4)', pinned: true }
expect:
  - invariant(db)
  - availability(app) > 90%
sweep:
  nodes.db.params.checkQuorum: [false, true]
