# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. One node's clock is 200 ms ahead, so each of its writes beats all other writes of the next 200 ms.
# Those other writes are acknowledged but lost, and their sessions do not read their own writes. This happens without
# any fault, and despite overlapping quorums. With conflicts: version-vector, the run passes regardless of the clocks.
name: The last write does not win
question: What happens to writes with last-write-wins if clocks differ?
duration: 20s
runs: 3
nodes:
  db: { model: replication/leaderless, count: 3, params: { conflicts: lww, readRepair: blocking } }
network:
  latency: lognormal(p50=1ms, p99=5ms)
clients:
  app:
    count: 10
    target: db
    arrivals: closed(exponential(50ms))
    operations: { read: 50%, write: 50% }
    keys: uniform(10)
    balance: random
    timeout: 1s
faults:
  - { at: 1s, clock: db/1, jump: 200ms }
expect:
  - read-your-writes(app)
  - invariant(db)
