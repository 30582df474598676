# Command: limit
# Answer: 170..205
# Because: 25 % miss the CDN; the pooler has 4 connections x 80 ms = 50 queries/s, so 200/s at the edge. Bottleneck is the pooler's pool, not function concurrency (100) or db cores (50 %).
nodes:
  cdn: { model: caching/http-proxy, params: { upstream: fn, hitRatio: 75% } }
  fn: { model: scaling/function, params: { upstream: inst } }
  inst: { model: service, count: 0, lifecycle: { start: 200ms }, params: { operations: [ compute 10ms, call pool.read ] } }
  pool: { model: databases/pooler, params: { upstream: db, poolSize: 4 } }
  db: { model: postgres, params: { cores: 8, service: 80ms } }
clients:
  users: { target: cdn, arrivals: poisson(80/s), operations: { get: 100% } }
expect:
  - p99(users) < 1s
