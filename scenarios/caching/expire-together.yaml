# yaml-language-server: $schema=../foretell.schema.json
#
# A service starts, and caches its 200 keys within a second. The keys have the same TTL, so they keep expiring together.
# Each expiry sends a wave of fetches to the database, which delays the database's other work. Single flight does not
# help, because the keys are all different. Refresh-ahead hides the wave from users, but the database still receives it.
# Jitter spreads the fetches over time.
#
#     foretell sweep scenarios/caching/expire-together.yaml
name: TTLs that expire together
question: 200 keys were cached together, with a TTL of 8 s. What happens when they expire?
duration: 30s
warmUp: 3s
nodes:
  web:
    model: caching/service
    params: { operations: [ call db ], upstream: db, ttl: 8s, stampede: single-flight, start: cold }
  db: { model: service, params: { kind: store, threads: 8, cores: unlimited, operations: [ compute lognormal(p50=15ms, p99=30ms) ] } }
network: { latency: 0.25ms }
clients:
  users: { target: web, arrivals: poisson(1200/s), operations: { read: 100% }, keys: uniform(200) }
  orders: { target: db, from: 2s, arrivals: poisson(300/s), operations: { write: 100% } }
expect:
  - availability(users) > 99%
observe:
  - p99(orders) < 100ms
report: [ dashboard, cache-by-variant, stampedes ]
sweep:
  protection:
    same TTL: {}
    refresh-ahead: { nodes.web.params.refreshAhead: 1s }
    jitter of 50 %: { nodes.web.params.jitter: 50% }
