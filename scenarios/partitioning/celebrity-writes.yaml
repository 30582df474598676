# yaml-language-server: $schema=../foretell.schema.json
#
# Eight shards can serve 1,000 requests per second each. 4,000 per second arrive, and by Zipf's law a quarter of them
# write the same key. Splitting the key into four parts on four shards divides its writes by four, and the few reads
# query all parts: no request is rejected, and p99 is 15 ms instead of two seconds. Copies double the work, as every
# write goes to all four, and one request in three is rejected. Caches and coalescing have no effect on writes.
#
#     foretell sweep scenarios/partitioning/celebrity-writes.yaml
name: A celebrity, written
question: What helps a shard with a key that is written very often?
duration: 10s
warmUp: 2s
runs: 5
nodes:
  router: { model: partitioning/hot-keys, params: { upstream: shard, mitigation: none, copies: 4, processes: 4, coldBelow: none } }
  shard: { model: partitioning/shard, count: 8, params: { service: exponential(1ms), queueLimit: 2000 } }
network:
  latency: 200us
clients:
  app:
    count: 40
    target: router
    arrivals: poisson(4000/s)
    operations: { read: 5%, write: 95% }
    keys: zipf(10000, 1.25)
    history: false
sweep:
  remedy:
    none: {}
    split: { nodes.router.params.mitigation: split }
    copy: { nodes.router.params.mitigation: copy }
    coalesce: { nodes.router.params.mitigation: coalesce }
    near cache: { nodes.router.params.mitigation: near-cache }
    shard cache: { nodes.shard.params.cacheKeys: 20 }
expect:
  - availability(app) > 50%
report: [ latency-by-variant, measures-by-value, dashboard, measures ]
