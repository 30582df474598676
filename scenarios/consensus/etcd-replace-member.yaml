# yaml-language-server: $schema=../foretell.schema.json
#
# db/3 dies. It is removed first, because etcd adds no member while another is down. The spare db/4 joins as a learner, and is
# promoted when it has caught up. The cluster then survives the loss of db/2.
name: A dead etcd member is replaced
question: Can a dead etcd member be replaced before the next one fails?
duration: 30s
warmUp: 4s
nodes:
  db: { model: consensus/raft, count: 4, params: { like: etcd, initialMembers: 3 } }
clients:
  app: { target: db, arrivals: poisson(30/s), keys: uniform(20), timeout: 1s, attempts: unlimited, deadline: 6s }
faults:
  - { at: 5s, crash: db/3, pinned: true }
  - { at: 10s, request: leader(db), f: remove-member, nodes: db/3, pinned: true }
  - { at: 12s, request: leader(db), f: add-learner, nodes: db/4, pinned: true }
  - { at: 14s, request: leader(db), f: add-voter, nodes: db/4, pinned: true }
  - { at: 18s, crash: db/2, pinned: true }
expect:
  - linearizable(app)
  - invariant(db)
  - availability(app) > 99%
