# yaml-language-server: $schema=../foretell.schema.json
#
# Last-write-wins keeps the cart of one region and drops the additions of the other. Siblings merged by union (Dynamo,
# SOSP 2007, §4.4) keep both, but items removed in one region reappear from the other. An OR-set keeps additions and
# removals. All three converge, which does not mean that they are correct.
name: Shopping carts in two regions
question: Does a shopping cart keep the items that two regions add during a partition?
duration: 30s
nodes:
  or-set: { model: replication/multi-leader, count: 2, params: { object: set, conflicts: crdt, elements: 20 } }
  union: { model: replication/multi-leader, count: 2, params: { object: set, conflicts: merge, elements: 20 } }
  lww: { model: replication/multi-leader, count: 2, params: { object: set, conflicts: lww, timestamps: hybrid, elements: 20 } }
network:
  latency: lognormal(p50=40ms, p99=60ms)
clients:
  a: { count: 4, target: or-set, arrivals: poisson(30/s), operations: { add: 50%, remove: 30%, read: 20% }, keys: uniform(10), object: set, balance: pinned, until: 25s }
  b: { count: 4, target: union, arrivals: poisson(30/s), operations: { add: 50%, remove: 30%, read: 20% }, keys: uniform(10), object: set, balance: pinned, until: 25s }
  c: { count: 4, target: lww, arrivals: poisson(30/s), operations: { add: 50%, remove: 30%, read: 20% }, keys: uniform(10), object: set, balance: pinned, until: 25s }
faults:
  - { at: 5s, for: 5s, partition: 'split([or-set/1, union/1, lww/1], [or-set/2, union/2, lww/2])' }
  - { at: 15s, for: 5s, partition: 'split([or-set/1, union/1, lww/1], [or-set/2, union/2, lww/2])' }
expect:
  - converges(or-set) within 2s
  - converges(union) within 2s
  - converges(lww) within 2s
  - invariant(or-set.strong-eventual-consistency)
report: [ measures ]
