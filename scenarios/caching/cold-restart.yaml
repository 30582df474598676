# yaml-language-server: $schema=../foretell.schema.json
#
# The database can serve about 300 requests per second, and the cache shields it from a load of 1,500. At 16 s one of two
# cache nodes restarts empty. The wait in the database's queue grows beyond the fetch timeout. From then on every response
# arrives too late to be cached, so the cache stays cold and the database never recovers.
#
# A limit on fetches, or a short queue at the database, rejects some requests and lets the cache fill again. A second
# cache replica avoids the extra load altogether, but needs twice the memory. The load rises slowly at first, to warm
# the cache.
#
#     foretell sweep scenarios/caching/cold-restart.yaml
#
# EXPECTED: fail
name: A cache restarts at peak load
question: One of two cache nodes restarts empty at peak load. Does the database survive?
duration: 30s
warmUp: 13s
nodes:
  cache:
    model: caching/cache
    count: 2
    params: { upstream: db, start: cold }
    calls: { db: { timeout: 250ms } }
  db: { model: service, params: { kind: store, threads: 8, operations: [ compute lognormal(p50=25ms, p99=50ms) ] } }
network: { latency: 0.25ms }
clients:
  users:
    target: cache
    balance: by-key
    arrivals: profile(0s 230/s, 6s 450/s, 10s 900/s, 12s 1500/s)
    operations: { read: 98%, write: 2% }
    keys: zipf(2000, 0.5)
    timeout: 500ms
faults:
  - { at: 16s, for: 1ms, crash: cache/1 }
observe:
  - availability(users) > 90%
  - recovers(users) within 10s
report: [ dashboard, cache-by-variant ]
sweep:
  design:
    no protection: {}
    limit fetches at the cache: { nodes.cache.calls.db.limit: 'pool(8, queueLimit=20)' }
    short queue at the database: { nodes.db.params.queueLimit: 30 }
    warm up from a replica: { nodes.cache.params.replicas: 2, nodes.cache.params.warmFor: 1min }
