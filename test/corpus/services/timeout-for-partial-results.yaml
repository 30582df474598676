# Command: size --vary nodes.root.calls.shards.timeout=20ms..500ms
# Answer: 95..101
# Because: Each of 12 shards may miss 0.43 % of the calls, which is 2.63 standard deviations of its lognormal time, or 97 ms.
question: Which shard timeout keeps partial results under 5% and p99 under 120ms?
nodes:
  root: { model: service, count: 2, params: { cores: 4, operations: [ compute 1ms, call every shards ] }, calls: { shards: { timeout: 200ms, fallback: value(null) } } }
  shards: { model: service, count: 12, params: { operations: [ "wait lognormal(p50=20ms, p99=80ms)" ] } }
clients:
  users: { target: root, arrivals: poisson(500/s) }
expect:
  - degraded(users) < 5%
  - p99(users) < 120ms
