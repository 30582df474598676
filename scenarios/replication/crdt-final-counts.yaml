# yaml-language-server: $schema=../foretell.schema.json
#
# Converged replicas (`converges`) are not necessarily correct. Here clients read every counter and every set after all
# other operations: a counter must equal the sum of acknowledged additions (`pn-counter`), and no acknowledged element
# may be missing (`set-full`). With `conflicts: lww` replicas converge as well, and both expectations are violated.
name: Final values of CRDTs
question: After a partition, is every addition in the counters, and every element in the sets?
duration: 20s
nodes:
  counters: { model: replication/multi-leader, count: 3, params: { object: counter, conflicts: crdt } }
  sets: { model: replication/multi-leader, count: 3, params: { object: set, conflicts: crdt } }
network:
  latency: lognormal(p50=40ms, p99=60ms)
  loss: 1%
clients:
  adders: { count: 6, target: counters, arrivals: poisson(30/s), operations: { add: 60%, dec: 20%, read: 20% }, keys: uniform(5), object: counter, balance: pinned, until: 14s }
  auditors: { count: 3, target: counters, arrivals: poisson(20/s), operations: { read: 100% }, keys: uniform(5), object: counter, balance: pinned, from: 18s }
  fillers: { count: 6, target: sets, arrivals: poisson(30/s), operations: { add: 80%, read: 20% }, keys: uniform(5), object: set, balance: pinned, until: 14s }
  readers: { count: 3, target: sets, arrivals: poisson(20/s), operations: { read: 100% }, keys: uniform(5), object: set, balance: pinned, from: 18s }
faults:
  - { at: 5s, for: 5s, partition: 'split([counters/1, sets/1], [counters/2, counters/3, sets/2, sets/3])' }
  - { at: 11s, for: 2s, crash: '[counters/3, sets/3]' }
expect:
  - converges(counters) within 3s
  - converges(sets) within 3s
  - pn-counter(auditors)
  - set-full(readers)
