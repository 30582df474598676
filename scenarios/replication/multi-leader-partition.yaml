# yaml-language-server: $schema=../foretell.schema.json
#
# Both regions remain available during the partition, each with its own copy. Afterwards, the later timestamp wins for
# each key, and the other region's writes to that key are lost. This affects a third of the writes made during the
# partition, and more for frequently written keys. Without a partition, almost no write is lost while the clocks agree.
# If a region's clock is behind, its writes lose even to earlier writes that the region had already seen. One second of
# skew loses as many writes as the partition does. Hybrid timestamps (`hybrid`) prevent these losses, but during the
# partition the region with the slow clock still loses more writes. The node groups are otherwise identical.
name: Two regions write while cut off
question: How many acknowledged writes does last-write-wins lose in a partition, and how many more with skewed clocks?
duration: 40s
runs: 3
nodes:
  in-step: { model: replication/multi-leader, count: 2 }
  behind-100ms: { model: replication/multi-leader, count: 2 }
  behind-1s: { model: replication/multi-leader, count: 2 }
  behind-1s-hybrid: { model: replication/multi-leader, count: 2, params: { timestamps: hybrid } }
network:
  latency: lognormal(p50=40ms, p99=60ms)
  links:
    - { from: [a, b, c, d], to: [in-step, behind-100ms, behind-1s, behind-1s-hybrid], latency: 1ms, both: true }
clients:
  a: { count: 4, target: in-step, arrivals: poisson(40/s), operations: { read: 50%, write: 50% }, keys: uniform(50), object: register, balance: pinned, until: 35s }
  b: { count: 4, target: behind-100ms, arrivals: poisson(40/s), operations: { read: 50%, write: 50% }, keys: uniform(50), object: register, balance: pinned, until: 35s }
  c: { count: 4, target: behind-1s, arrivals: poisson(40/s), operations: { read: 50%, write: 50% }, keys: uniform(50), object: register, balance: pinned, until: 35s }
  d: { count: 4, target: behind-1s-hybrid, arrivals: poisson(40/s), operations: { read: 50%, write: 50% }, keys: uniform(50), object: register, balance: pinned, until: 35s }
faults:
  - { at: 0s, clock: behind-100ms/2, jump: -100ms }
  - { at: 0s, clock: behind-1s/2, jump: -1s }
  - { at: 0s, clock: behind-1s-hybrid/2, jump: -1s }
  - { at: 10s, for: 10s, partition: 'split([in-step/1, behind-100ms/1, behind-1s/1, behind-1s-hybrid/1], [in-step/2, behind-100ms/2, behind-1s/2, behind-1s-hybrid/2])' }
expect:
  - converges(in-step) within 3s
  - converges(behind-1s) within 3s
  - availability(a) >= 100%
  - read-your-writes(a)
  - read-your-writes(d)
report: [ measures ]
