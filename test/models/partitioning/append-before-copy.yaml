# yaml-language-server: $schema=../../../scenarios/foretell.schema.json
#
# The last chunk of a copy to db/2 is lost, while db/2 still stores the slot as it was when it was the owner. A write then
# reaches the new owner. Until version 0.2.0, db/2 appended that write to its old log.
# This needs a particular hash ring, which the test selects.
name: An append before the copy of a slot has arrived
question: Does a new holder wait for its copy before it appends?
duration: 2s
seed: "2174"
runs: 1
maxEvents: 60000
nodes:
  db:
    model: partitioning/sharded-store
    count: 5
    params:
      virtualNodes: 8
      slots: 3
      initialMembers: 3
      replicas: 3
      routing: redirect
      heartbeat: 100ms
      nodeTimeout: 350ms
    disk:
      sync: 4200us
network:
  latency: mixture(99.1% lognormal(p50=1600us, p99=9200us), 0.9% uniform(3200us, 1900ms))
  loss: 0.2%
  duplicate: 1%
clients:
  app:
    target: db
    arrivals: poisson(4.7/s, batch=5)
    operations: { read: 47%, write: 53% }
    keys: scan(1000, each=8)
    timeout: 14ms
    deadline: 100ms
    attempts: 10
    balance: random
    maxOperations: 36
faults:
  - { at: 0s, degrade: db, loss: 27.4% }
  - { at: 0s, degrade: db, to: db, loss: 100%, flapping: 440ms, share: 43.2% }
  - { at: 0s, degrade: db, to: db, loss: 100%, flapping: 300ms, share: 29.1%, perKind: true }
  - { at: 0s, degrade: db/1, to: db, latency: "uniform(0s, 530ms)", flapping: 300ms, share: 25.9%, perKind: true }
  - { at: 300ms, request: coordinator(db), f: change-membership, nodes: [ db/4, db/5 ] }
  - { at: 700ms, request: coordinator(db), f: change-membership, nodes: "random(db, 3)" }
  - { at: 1s, request: coordinator(db), f: change-membership, nodes: "random(db, 3)" }
expect:
  - invariant(db.one-log)
