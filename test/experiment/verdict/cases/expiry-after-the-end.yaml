# FAIL: the entries expire together after 2 min. A run of 480 s gives 311 ms.
duration: 60s
warmUp: 5s
nodes:
  api: { model: caching/cache, params: { upstream: db, ttl: 2min, start: cold } }
  db: { model: database, params: { cores: 4, service: 200ms } }
clients:
  users: { target: api, arrivals: poisson(30/s), operations: { read: 100% }, keys: uniform(10) }
expect: ["p99(users) < 100ms in every 20s"]
