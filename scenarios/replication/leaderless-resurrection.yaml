# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. A replica is cut off while keys are deleted. With `tombstoneTtl: none` the others keep no tombstones. When
# the replica is back, read repair copies its old values to the others, and deleted keys reappear. With tombstones that
# outlive the partition (tombstoneTtl: unlimited, for example) the run passes.
name: Read repair restores deleted keys
question: What happens to deletes without tombstones?
duration: 12s
runs: 3
nodes:
  db:
    model: replication/leaderless
    count: 3
    params: { tombstoneTtl: none, antiEntropy: none, hintedHandoff: false }
network:
  latency: lognormal(p50=1ms, p99=5ms)
clients:
  app:
    count: 10
    target: db
    arrivals: poisson(100/s)
    operations: { read: 50%, write: 25%, delete: 25% }
    keys: uniform(20)
    balance: random
    timeout: 1s
faults:
  - { at: 3s, for: 3s, partition: isolate(db/3) }
expect:
  - invariant(db)
