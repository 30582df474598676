# yaml-language-server: $schema=../foretell.schema.json
#
# The users' keys fit into the cache. At 20 s, an export reads 4,000 rows through the cache in one second. LRU stores
# every row and evicts the users' keys, so users get misses long after the export has ended. ARC, SIEVE and S3-FIFO
# instead evict the rows that were read only once. LRU also keeps the users' keys if it stores a key only at its second
# miss. The hit ratio in the chart includes the export's own misses.
#
#     foretell sweep scenarios/caching/scan.yaml
name: A scan wipes the cache
question: An export reads a table through the cache. Which eviction policy preserves the hit ratio of the users?
duration: 30s
warmUp: 17s
runs: 3
nodes:
  cache: { model: caching/cache, params: { upstream: db, eviction: lru, capacity: 1200, start: cold } }
  db: { model: service, params: { threads: 100, operations: [ wait 10ms ] } }
network: { latency: 0.25ms }
clients:
  users: { target: cache, arrivals: poisson(400/s), keys: 'zipf(1000, 0.5)' }
  export: { target: cache, arrivals: poisson(4000/s), keys: scan(10000), from: 20s, until: 21s }
observe:
  - p90(users) < 5ms
report: [ cache-by-variant, dashboard ]
sweep:
  policy:
    lru: {}
    lru with admission: { nodes.cache.params.admitAfter: 2 }
    arc: { nodes.cache.params.eviction: arc }
    sieve: { nodes.cache.params.eviction: sieve }
    s3-fifo: { nodes.cache.params.eviction: s3-fifo }
