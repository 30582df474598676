# yaml-language-server: $schema=../foretell.schema.json
#
# The redirects need 5,000/s × 1.1 ms = 5.5 cores. A new link is written to Redis too. If the write only invalidates the
# cache entry, the author's next read can reach a database replica that does not have the link yet.
#
#     foretell sweep scenarios/designs/url-shortener.yaml --set size=small
#     foretell run scenarios/designs/url-shortener.yaml
#     foretell run scenarios/designs/url-shortener.yaml --set size=full
#     foretell size scenarios/designs/url-shortener.yaml --vary nodes.api.count
#     foretell limit scenarios/designs/url-shortener.yaml --runs 5
name: A URL shortener
question: How many servers do 5,000 redirects a second need, and does a new link ever lead nowhere?
operations: { redirect: read, shorten: write }
nodes:
  api:
    model: service
    count: 5
    params:
      cores: 2
      operations:
        redirect: [ compute exponential(1.1ms), call redis.read, if missing: [ call links, call redis.fill ] ]
        shorten: [ compute 2ms, call links, call redis.write ]
    calls: { links: { balance: read-replicas, limit: pool(20) } }
  redis: { model: caching/cache, params: { capacity: 100k, threads: 1, service: 20us } }
  links: { model: database, count: 3, params: { cores: 2, service: { read: 1ms, write: 3ms } } }
network:
  latency: 0.25ms
  links: [ { from: links, to: links, latency: "lognormal(p50=5ms, p99=100ms)" } ]
clients:
  visitors: { target: api, balance: random, arrivals: poisson(5000/s), operations: { redirect: 100% }, keys: "zipf(1M, 1)" }
  authors: { target: api, balance: random, count: 5, arrivals: closed(think=20ms), operations: { shorten: 50%, redirect: 50% }, keys: own }
expect:
  - p99(visitors) < 20ms
  - read-your-writes(authors)
sweep:
  size:
    small: {}
    full: # 40,000/s need 44 cores, and 100M cached links of 10,000M serve 75 % of them
      question: Do 40,000 redirects a second meet the SLO, and does a new link ever lead nowhere?
      clients.visitors.arrivals: poisson(40k/s)
      clients.visitors.keys: zipf(10000M, 1)
      nodes.api.count: 10
      nodes.api.params.cores: 8
      nodes.redis.count: 4
      nodes.redis.params.capacity: 25M
      nodes.links.params.cores: 16
      nodes.links.params.maxConnections: 300
  new link:
    written to Redis: {}
    invalidated in Redis: { nodes.api.params.operations.shorten: [ compute 2ms, call links, call redis.invalidate ] }
