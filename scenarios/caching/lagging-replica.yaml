# yaml-language-server: $schema=../foretell.schema.json
#
# Followers are 50 ms behind their leader, and serve reads. A write invalidates its key; the next read fetches the old
# value from a follower, and the cache keeps it. So a lag of 50 ms becomes a staleness of a whole TTL. Leases do not
# help, because the fetch began after the invalidation.
#
#     foretell sweep scenarios/caching/lagging-replica.yaml
name: A cache in front of a replica that lags
question: Replicas lag by 50 ms. How stale are reads through a cache that is invalidated at each write?
duration: 20s
nodes:
  cache: { model: caching/cache, params: { upstream: db, ttl: 3s, start: cold } }
  db: { model: replication/leader-follower, count: 3, params: { replication: async, reads: any, electionTimeout: 'uniform(400ms, 800ms)' } }
network:
  latency: 0.5ms
  links: [ { from: db, to: db, latency: 50ms } ]
clients:
  users:
    count: 5
    target: cache
    from: 2s
    arrivals: poisson(200/s)
    operations: { read: 99%, write: 1% }
    keys: uniform(5)
observe:
  - staleness(users) < 200ms
  - read-your-writes(users)
  - hit-ratio(cache) > 80%
sweep:
  design:
    invalidation alone: {}
    leases: { nodes.cache.params.leases: true }
    hold-off of 200 ms: { nodes.cache.params.holdOff: 200ms }
    leases, and fetches from the leader: { nodes.cache.params.leases: true, nodes.db.params.reads: leader }
    no cache: { nodes.cache.params.capacity: 0 }
