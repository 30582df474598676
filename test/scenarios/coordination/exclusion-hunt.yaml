# yaml-language-server: $schema=../../../scenarios/foretell.schema.json
#
# Each worker stops when its lease ends by its own clock. That is enough for mutual exclusion as long as no worker
# pauses, so this hunt leaves out pauses. A write that is already in the network still needs fencing.
#
#     foretell hunt test/scenarios/coordination/exclusion-hunt.yaml --runs 1000
name: Mutual exclusion, hunted
question: Does a lock have one holder at a time, despite crashes, partitions and clock jumps?
duration: 4s
continue: false # the lock is overloaded on purpose, so that the workers always compete for it
nodes:
  locks: { model: coordination/locks, params: { lease: 600ms, timeout: 400ms, heartbeat: 100ms, electionTimeout: "uniform(250ms, 400ms)" } }
  workers:
    model: service
    count: 3
    params:
      operations:
        write: [ { with lock(locks): [ call db.read, wait 1s, call db.write ] } ]
  db: { model: database }
clients:
  app:
    target: workers
    arrivals: poisson(3/s)
    operations: { write: 100% }
    keys: uniform(1)
    timeout: 2s
expect:
  - mutual-exclusion(locks)
hunt:
  kinds: [partition, hold, degrade, crash, restart, clock]
  vary:
    nodes.locks.count: [1, 3]
