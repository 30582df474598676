# yaml-language-server: $schema=../foretell.schema.json
# A draft that does not run yet: it has not been converted to the model caching/cache.
name: A URL shortener
question: How many servers do 5,000 redirects a second need, and does a new link ever lead nowhere?
duration: 60s
nodes:
  api:
    model: service
    count: 4
    params:
      threads: 64
      operations:
        read:
          - compute 0.2ms
          - call cache
          - if missing: [ call links, call cache.write ]
        write:
          - compute 0.5ms
          - call links
    calls:
      cache: { timeout: 5ms, fallback: value(null) }
      links: { timeout: 100ms, attempts: 2, budget: share(10%) }
  cache: { model: cache, count: 2, params: { entries: 100000, eviction: lru, expires: 1h } }
  links: { model: replication/leader-follower, count: 3, params: { replication: async, reads: any } }
network: { latency: lognormal(p50=0.3ms, p99=2ms) }
clients:
  visitors: { target: api, balance: random, arrivals: poisson(5000/s), operations: { read: 100% }, keys: zipf(1000000, 1), timeout: 500ms }
  authors: { target: api, balance: random, arrivals: poisson(20/s), operations: { read: 50%, write: 50% }, keys: zipf(1000000, 1), timeout: 1s }
expect:
  - p99(visitors) < 20ms
  - read-your-writes(authors)
