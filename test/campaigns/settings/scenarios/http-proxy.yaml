# An HTTP proxy whose origin stops for a while.
duration: 2s
nodes:
  it: { model: caching/http-proxy, params: { upstream: origin, start: cold } }
  origin: { model: caching/http-origin, count: 2, params: { service: 50ms } }
clients:
  app: { count: 4, target: it, arrivals: poisson(60/s), operations: { read: 80%, view: 20% }, keys: uniform(8) }
faults:
  - { at: 1s, for: 300ms, crash: origin }
sweep:
  variant:
    stale:
      nodes.it.params.ttl: 200ms
      nodes.it.params.staleIfDown: 1s
      nodes.it.params.attempts: 2
      nodes.it.params.cachedOperations: [ view ]
    missing:
      nodes.it.params.negativeTtl: 1s
      nodes.origin.params.status: 404
    cookies:
      nodes.it.params.ignoreHeaders: [ set-cookie ]
      nodes.origin.params.headers: [ set-cookie ]
    uncacheable:
      nodes.it.params.rush: 1
      nodes.it.params.collapse: true
      nodes.origin.params.headers: [ no-store ]
      nodes.origin.params.service: 300ms
      clients.app.keys: uniform(1)
    small:
      nodes.it.params.memory: 10kB
      nodes.it.params.valueSize: 3kB
      nodes.it.params.eviction: lru
