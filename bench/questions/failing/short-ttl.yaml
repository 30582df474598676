question: Does the cache keep the catalogue below 500 reads a second?
nodes:
  cache: { model: caching/cache, params: { upstream: catalogue, capacity: 50k, ttl: 10s } }
  catalogue: { model: postgres, params: { cores: 8, service: 2ms } }
clients:
  users: { target: cache, arrivals: poisson(4000/s), operations: { read: 100% }, keys: "zipf(40k, 1)" }
expect:
  - request-rate(catalogue) < 500/s
  - p99(users) < 20ms
