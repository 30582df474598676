# yaml-language-server: $schema=../foretell.schema.json
#
# Five members each, 20 ms apart. All-to-all needs one step, a star two, a ring up to four. From 10 s to 20 s one member
# is down. This does not affect all-to-all, but interrupts the ring, and the star at its centre, so that writes wait
# until the member is back. With anti-entropy between neighbours every second (`antiEntropy`), writes in a ring arrive
# the other way round, step by step; a star has no other way.
name: Ring, star and all-to-all with a member down
question: How soon do most members have a write in a ring, a star or all-to-all, and if one of them is down?
duration: 30s
nodes:
  all-to-all: { model: replication/multi-leader, count: 5, params: { topology: all-to-all, antiEntropy: none } }
  ring: { model: replication/multi-leader, count: 5, params: { topology: ring, antiEntropy: none } }
  ring-comparing: { model: replication/multi-leader, count: 5, params: { topology: ring, antiEntropy: 1s } }
  star: { model: replication/multi-leader, count: 5, params: { topology: star, antiEntropy: none } }
  star-comparing: { model: replication/multi-leader, count: 5, params: { topology: star, antiEntropy: 1s } }
network:
  latency: uniform(18ms, 22ms)
clients:
  a: { count: 5, target: all-to-all, arrivals: poisson(25/s), operations: { write: 100% }, object: register, balance: pinned, until: 25s }
  b: { count: 5, target: ring, arrivals: poisson(25/s), operations: { write: 100% }, object: register, balance: pinned, until: 25s }
  c: { count: 5, target: ring-comparing, arrivals: poisson(25/s), operations: { write: 100% }, object: register, balance: pinned, until: 25s }
  d: { count: 5, target: star, arrivals: poisson(25/s), operations: { write: 100% }, object: register, balance: pinned, until: 25s }
  e: { count: 5, target: star-comparing, arrivals: poisson(25/s), operations: { write: 100% }, object: register, balance: pinned, until: 25s }
faults:
  - { at: 10s, for: 10s, crash: '[all-to-all/1, ring/1, ring-comparing/1, star/1, star-comparing/1]' }
expect:
  - converges(all-to-all) within 1s
  - converges(ring) within 1s
  - converges(star) within 1s
  - invariant(ring.applied-once)
  - invariant(star.causal-order)
report: [ measures ]
