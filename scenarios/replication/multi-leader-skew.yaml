# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. There are no faults, and every client stays with one member. Even so, a client can read an older value
# right after its own write was acknowledged, because the older value has a timestamp from a fast clock. The members
# converge, but to the wrong value. With `timestamps: hybrid`, the run passes.
name: Last write wins by wall clocks that differ
question: What do clients observe if timestamps come from wall clocks that differ by half a second?
duration: 15s
runs: 5
nodes:
  db: { model: replication/multi-leader, count: 3 }
network:
  latency: lognormal(p50=5ms, p99=15ms)
clients:
  app: { count: 6, target: db, arrivals: poisson(60/s), operations: { read: 50%, write: 50% }, keys: uniform(10), object: register, balance: pinned, until: 12s }
faults:
  - { at: 0s, clock: db/1, jump: 500ms }
expect:
  - converges(db) within 1s
  - read-your-writes(app)
report: [ measures ]
