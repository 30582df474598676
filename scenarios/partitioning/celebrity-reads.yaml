# yaml-language-server: $schema=../foretell.schema.json
#
# Eight shards can serve 1,000 requests per second each. 4,000 per second arrive, and by Zipf's law a quarter of them
# read the same key: its shard is overloaded while others are idle, and one request in nine is rejected.
#
# - Copying the key to four shards spreads its reads over them. Coalescing serves concurrent reads with a single
#   request.
# - A cache in each of four client processes saves more than a third of the work, but its values are up to 100 ms old.
#   One read in nine then misses a write.
# - A cache of 20 keys in front of each shard's storage serves three in four reads in a tenth of the time, and is never
#   stale. The shard gets as many requests as before, so this helps only if cache hits are cheap.
# - Splitting does not help, because every read has to query all parts.
# - Copies may not help if they are read only when no write is in progress. During a write, all reads go to the key's
#   owner. If the owner has a long queue, some write is always in progress.
#
#     foretell sweep scenarios/partitioning/celebrity-reads.yaml
name: A celebrity, read
question: What helps a shard with a key that is read very often, and what does it cost in staleness?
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
    operations: { read: 99%, write: 1% }
    keys: zipf(10000, 1.25)
    history: false
sweep:
  remedy:
    none: {}
    split: { nodes.router.params.mitigation: split }
    copy: { nodes.router.params.mitigation: copy }
    copy, clean reads: { nodes.router.params.mitigation: copy, nodes.router.params.cleanReads: true }
    coalesce: { nodes.router.params.mitigation: coalesce }
    near cache: { nodes.router.params.mitigation: near-cache }
    shard cache: { nodes.shard.params.cacheKeys: 20 }
expect:
  - availability(app) > 50%
report: [ latency-by-variant, measures-by-value, dashboard, measures ]
