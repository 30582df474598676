# yaml-language-server: $schema=../foretell.schema.json
#
# Each region has a cache in front of a database that can serve 25 requests per second. The caches hold the data of
# their own users, so the databases are lightly loaded. When one region is lost, its users move to the other, whose cache
# has none of their keys. The database is overloaded, its responses arrive too late to be cached, and the cache stays
# cold. As their entries expire, the users of the surviving region fail too.
#
# A limit on fetches lets the cache fill. If both regions used the same keys, the cache would be warm, and the
# same database would be large enough.
#
#     foretell run scenarios/regions/region-lost-at-peak.yaml
#     foretell sweep scenarios/regions/region-lost-at-peak.yaml
#
# EXPECTED: fail
name: A region is lost at peak
question: Do the users in Europe notice when the American region is lost?
duration: 60s
warmUp: 20s
regions: { us: { rtt: { eu: 80ms } }, eu: {} }
stacks:
  site: { groups: [ cache, db ], in: [ us, eu ] }
nodes:
  www:
    model: regions/anycast
    params: { upstream: cache, checkInterval: 1s, checkTimeout: 500ms }
  cache:
    model: caching/cache
    params: { upstream: db, start: cold, ttl: 30s, jitter: 50% }
    calls: { db: { timeout: 500ms } }
  db: { model: service, params: { kind: store, threads: 1, operations: [ compute lognormal(p50=40ms, p99=80ms) ] } }
clients:
  # Each user has a key of their own. The load rises at first, to warm the caches.
  americans:
    target: www
    placement: us
    count: 200
    keys: own
    arrivals: profile(0s 15/s, 10s 22/s, 20s 50/s)
    timeout: 1s
  europeans:
    target: www
    placement: eu
    count: 200
    keys: own
    arrivals: profile(0s 15/s, 10s 22/s, 20s 50/s)
    timeout: 1s
faults:
  - { at: 30s, for: 30s, outage: region(us) }
expect:
  - availability(europeans) > 90%
sweep:
  design:
    same keys in both regions: { clients.americans.keys: uniform(200), clients.europeans.keys: uniform(200) }
    no protection: {}
    limit fetches at the cache: { nodes.cache.calls.db.limit: 'pool(1, queueLimit=15)' }
