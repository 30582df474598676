# yaml-language-server: $schema=../foretell.schema.json
#
# A service starts, and caches its 200 keys within a second. They have the same TTL, so they expire together, again and
# again. Single flight helps little, because the keys differ. Jitter spreads the fetches.
#
#     foretell sweep scenarios/caching/expire-together.yaml
name: TTLs that expire together
question: 200 keys were cached in the same second, with a TTL of 8 s. What happens when they expire?
duration: 30s
warmUp: 3s
nodes:
  web: { model: caching/service, params: { operations: [ call db ], store: db, ttl: 8s } }
  db: { model: service, params: { threads: 4, operations: [ compute lognormal(p50=15ms, p99=30ms) ] } }
network: { latency: 0.25ms }
clients:
  users: { target: web, arrivals: poisson(1200/s), operations: { read: 100% }, keys: uniform(200), timeout: 2s }
expect:
  - availability(users) > 99%
judge:
  - p99.9(users) < 50ms
report: [ cache-over-time, stampedes ]
sweep:
  protection:
    none: {}
    single flight: { nodes.web.params.stampede: single-flight }
    jitter of 50 %: { nodes.web.params.jitter: 50% }
