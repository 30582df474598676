# yaml-language-server: $schema=../foretell.schema.json
#
# A PN-counter keeps a separate total for each member, so no addition is lost. With last-write-wins, each write replaces
# the whole sum. Acknowledged additions are then lost if they are concurrent or made during the partition. The measure
# `lost` counts them.
name: Counters in three regions
question: Are counters correct after a partition if all regions add to them?
duration: 25s
nodes:
  pn-counter: { model: replication/multi-leader, count: 3, params: { object: counter, conflicts: crdt } }
  lww: { model: replication/multi-leader, count: 3, params: { object: counter, conflicts: lww, timestamps: hybrid } }
network:
  latency: lognormal(p50=40ms, p99=60ms)
  loss: 1%
clients:
  a: { count: 6, target: pn-counter, arrivals: poisson(30/s), operations: { add: 60%, dec: 20%, read: 20% }, keys: uniform(5), object: counter, balance: pinned, until: 20s }
  b: { count: 6, target: lww, arrivals: poisson(30/s), operations: { add: 60%, dec: 20%, read: 20% }, keys: uniform(5), object: counter, balance: pinned, until: 20s }
faults:
  - { at: 5s, for: 5s, partition: 'split([pn-counter/1, lww/1], [pn-counter/2, pn-counter/3, lww/2, lww/3])' }
  - { at: 12s, for: 2s, crash: '[pn-counter/3, lww/3]' }
expect:
  - converges(pn-counter) within 3s
  - converges(lww) within 3s
  - invariant(pn-counter)
report: [ measures ]
