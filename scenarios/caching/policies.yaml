# yaml-language-server: $schema=../foretell.schema.json
#
# A cache gets three kinds of traffic over 500 keys. With steady popularity, frequency-based policies beat LRU. When
# popularity shifts, LFU keeps formerly popular keys and does worse. If clients loop over more keys than the cache
# holds, LRU has no hits, because each key is evicted just before its next use. LIRS keeps a part of the loop cached.
#
#     foretell sweep scenarios/caching/policies.yaml
#
# For hit ratios alone, `foretell cache` takes the same keys or a trace, and is much faster.
name: Hit ratio by policy, size and traffic
question: Which eviction policy has the highest hit ratio with steady popularity, shifting popularity and a loop?
duration: 10s
warmUp: 3s
nodes:
  cache: { model: caching/cache, params: { upstream: db, eviction: lru, capacity: 100, start: cold } }
  db: { model: service, params: { threads: 100, operations: [ wait 0.1ms ] } }
network: { latency: 0ms }
clients:
  users: { target: cache, arrivals: poisson(1000/s), keys: 'zipf(500, 0.9)' }
report: [ hit-ratio ]
sweep:
  traffic:
    steady popularity: {}
    shifting popularity: { clients.users.keys: 'shifting(500, 0.9, every=1000)' }
    a loop: { clients.users.keys: scan(500) }
  nodes.cache.params.eviction: [ lru, lfu, arc, lirs, sieve, s3-fifo ]
  nodes.cache.params.capacity: [ 50, 100, 200, 400 ]
