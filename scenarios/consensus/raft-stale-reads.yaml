# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. There are no faults, but reads are not linearizable: a follower learns of a commit up to a heartbeat
# later than its leader, and returns the old value in the meantime. The invariants of the protocol itself hold.
name: Raft with reads from any server
question: What do clients see if any Raft server serves reads from its local state?
duration: 20s
runs: 5
nodes:
  db: { model: consensus/raft, count: 5, params: { reads: stale } }
network:
  latency: lognormal(p50=1ms, p99=5ms)
clients:
  app:
    count: 10
    target: db
    arrivals: poisson(200/s)
    operations: { read: 70%, write: 30% }
    keys: uniform(5)
    timeout: 1s
    balance: random
faults:
  - { at: 8s, for: 4s, partition: isolate(random(db)) }
expect:
  - linearizable(app)
  - invariant(db)
