# yaml-language-server: $schema=../foretell.schema.json
#
# Each simulated second represents one hour of a day. The load is low at night, higher at noon, and peaks at 1,500
# requests per second in the evening. The database can serve 400 per second, so the cache must serve three in four reads
# at the peak. If the cache is too small, the wait at the database exceeds the fetch timeout. Late responses are not
# cached, and requests fail.
#
#     foretell sweep scenarios/caching/normal-day.yaml
#     foretell size scenarios/caching/normal-day.yaml --vary nodes.cache.params.capacity=100..5000 \
#       --slo "p99(users) < 100ms" --runs 10
name: The cache that a normal day needs
question: How many entries must the cache hold, so that the database survives the evening peak?
duration: 28s # 24 hours, plus four hours in which the evening backlog can drain
warmUp: 0s
runs: 2
nodes:
  cache:
    model: caching/cache
    params: { upstream: db, eviction: lru, capacity: 2000, start: cold }
    calls: { db: { timeout: 250ms } }
  db: { model: service, params: { kind: store, threads: 4, operations: [ compute exponential(10ms) ] } }
network: { latency: 0.25ms }
clients:
  users:
    target: cache
    arrivals: profile(0s 200/s, 5s 100/s, 12s 900/s, 16s 700/s, 19s 1500/s, 21s 1500/s, 24s 200/s)
    keys: zipf(5000, 1)
    timeout: 500ms
observe:
  - p99(users) < 100ms
  - availability(users) > 99.9%
report: [ cache-by-variant, dashboard, sizing ]
sweep:
  nodes.cache.params.capacity: [ 250, 500, 1000, 2000 ]
