# yaml-language-server: $schema=../foretell.schema.json
#
# Cache-aside in front of Raft, with this order of events:
#
#     1.0 s  the key is set to 1
#     2.0 s  a read misses and gets 1 from the database; its fill is held back
#     2.1 s  the key is set to 2, and invalidated in the cache, which does not have it
#     2.3 s  the fill arrives. The cache has 1, and nothing will remove it
#
#     foretell run scenarios/caching/stale-for-ever.yaml
#     foretell sweep scenarios/caching/stale-for-ever.yaml
name: A race that caches an old value permanently
question: A slow fill arrives after the invalidation of its key. For how long do readers get the old value?
duration: 10s
nodes:
  web:
    model: service
    params:
      operations:
        read: [ call cache, if missing: [ call db, call cache.fill ] ]
        write: [ call db, call cache.invalidate ]
  cache: { model: caching/cache, params: { start: cold } }
  db: { model: consensus/raft, count: 3 }
network: { latency: 1ms }
clients:
  writer: { target: web, arrivals: 'trace([1s, 2.1s])', operations: { write: 100% }, keys: uniform(1) }
  slow: { target: web, arrivals: 'trace([2s])', operations: { read: 100% }, keys: uniform(1) }
  readers: { target: web, from: 2.4s, arrivals: constant(20/s), operations: { read: 100% }, keys: uniform(1) }
faults:
  - { at: 2s, for: 300ms, hold-next: cache, message: fill }
observe:
  - staleness(readers) <= 0 versions
  - staleness(readers) < 3s
sweep:
  protection:
    none: {}
    TTL of 2 s: { nodes.cache.params.ttl: 2s }
    leases: { nodes.cache.params.leases: true }
    versioned keys: { nodes.cache.params.invalidation: versioned-keys, nodes.cache.params.versionStore: db }
