# yaml-language-server: $schema=../foretell.schema.json
#
# This is paused-holder.yaml with a database that rejects stale fencing tokens. The late write of the paused worker has
# no effect. The two workers still hold the lock at the same time, so mutual-exclusion(locks) would fail.
name: A lock holder pauses, with fencing
question: Do fencing tokens keep the writes in order if a lock holder pauses for longer than the lease?
duration: 30s
nodes:
  locks: { model: coordination/locks, params: { lease: 5s } }
  workers:
    model: service
    count: 2
    params:
      operations:
        write: [ { with lock(locks): [ call db.read, wait 400ms, call db.write ] } ]
  db: { model: database, params: { fencing: true } }
clients:
  app:
    target: workers
    arrivals: constant(1/s)
    keys: uniform(1)
    balance: round-robin
    timeout: 10s
faults:
  - { at: 10.2s, for: 8s, pause: workers/2 }
expect:
  - fenced(db)
