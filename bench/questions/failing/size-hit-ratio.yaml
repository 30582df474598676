question: How many entries give a hit ratio of 85 %?
nodes:
  cache: { model: caching/cache, params: { upstream: db, capacity: 20k } }
  db: { model: postgres, params: { cores: 16, service: 2ms } }
clients:
  users: { target: cache, arrivals: poisson(5000/s), operations: { read: 100% }, keys: "zipf(1M, 1)" }
expect:
  - hit-ratio(cache) > 85%
