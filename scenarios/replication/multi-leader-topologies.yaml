# yaml-language-server: $schema=../foretell.schema.json
#
# Each topology has five members that are 20 ms apart. A write needs one hop with all-to-all, two hops in a star, and up
# to four hops in a ring. From 10 s to 20 s, one member is down. This does not affect all-to-all. It breaks the ring,
# and it breaks the star because the member is the centre, so writes wait until the member is back. If neighbours run
# anti-entropy every second (`antiEntropy`), writes travel round the ring in the other direction. A star has no
# alternative path.
name: Ring, star and all-to-all with a member down
question: How fast does a write spread in a ring, a star and an all-to-all topology, and what happens if one member is down?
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
