# yaml-language-server: $schema=../foretell.schema.json
#
# A worker takes a lock, reads a record and then pauses for longer than its lease. Another worker takes the lock and
# updates the record. The first worker resumes and overwrites that update (Kleppmann, "How to do distributed locking",
# 2016). See paused-holder-fenced.yaml for the remedy.
#
# EXPECTED: fail
name: A lock holder pauses
question: Does a lock protect a record if its holder pauses for longer than the lease?
duration: 30s
nodes:
  locks: { model: coordination/locks, params: { lease: 5s } }
  workers:
    model: service
    count: 2
    params:
      operations:
        write: [ { with lock(locks): [ call db.read, wait 400ms, call db.write ] } ]
  db: { model: database }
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
  - mutual-exclusion(locks)
