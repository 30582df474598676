# yaml-language-server: $schema=../foretell.schema.json
#
#     foretell size scenarios/designs/photo-feed.yaml --vary nodes.api.count=1..8
#     foretell size scenarios/designs/photo-feed.yaml --vary nodes.workers.count=20..40
#     foretell limit scenarios/designs/photo-feed.yaml
#     foretell compare scenarios/designs/photo-feed.yaml --runs 3 --set "faults=[{ at: 8s, for: 1s, crash: redis }]"
#     foretell run scenarios/designs/photo-feed.yaml --set "faults=[{ at: 8s, crash: primary(postgres) }]"
name: Photo feed
question: How many pods and workers does the daily peak need, and does a user see their own upload?
duration: 20s
warmUp: 5s
operations: { view: read, upload: write }
nodes:
  cdn: { model: caching/http-proxy, params: { upstream: lb, hitRatio: 85% } }
  lb: { model: traffic/load-balancer, params: { upstream: api, balance: least-connections, check: connect } }
  api:
    model: service
    count: 4
    params:
      cores: 2
      operations:
        view: [ compute 4ms, call redis, if missing: [ call postgres, call redis.fill ], if failed: [ call postgres ] ]
        upload: [ compute 4ms, call postgres, call redis.invalidate, publish uploads ]
    calls:
      redis: { timeout: 50ms }
      postgres: { balance: read-replicas(failoverDelay=2s), limit: pool(20), timeout: 1s }
  redis: { model: caching/cache, params: { like: redis, capacity: 10M, ttl: 10min } }
  postgres: { model: database, count: 3, params: { cores: 4, service: "lognormal(p50=5ms, p99=60ms)", failoverAfter: 5s } }
  uploads: { model: messaging/queue, params: { consumers: workers, prefetch: 8 } }
  workers: { model: service, count: 30, params: { cores: 8, operations: [ compute 1.5s ] } }
network: { latency: 0.25ms }
clients:
  users: { target: cdn, arrivals: "daily(2000/s, peak=3, at=20:00)", operations: { view: 98%, upload: 2% }, keys: "zipf(10M, 1)" }
  authors: { target: lb, count: 2, arrivals: closed(think=200ms), operations: { view: 50%, upload: 50% }, keys: own }
expect:
  - p99(users) < 300ms in every 10s
  - availability(users) > 99.9% in every 10s
  - lag(workers) < 10s
  - utilisation(workers.cores) < 85%
  - read-your-writes(authors)
