# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. Nothing fails here but the promise: a follower learns of a commit up to a heartbeat
# later than its leader, and answers with the old value meanwhile. The protocol itself keeps its invariants.
name: Raft with reads from any server
question: What do clients see if any Raft server answers reads from what it has?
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
