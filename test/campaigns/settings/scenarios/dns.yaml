# A name whose groups fail and recover, first one and then both.
duration: 4s
nodes:
  it: { model: regions/dns, params: { upstream: [ a, b ], routing: weight, weights: [ 1, 9 ], check: request, checkOperation: ping, checkInterval: 100ms, checkTimeout: 50ms, fall: 1, rise: 2, failoverDelay: 10ms, failback: 10ms, allDown: all } }
  a: { model: service, params: { operations: { ping: [ wait 5ms ], other: [ wait 1ms ] } } }
  b: { model: service, params: { operations: { ping: [ wait 5ms ], other: [ wait 1ms ] } } }
clients:
  app: { count: 4, target: it, arrivals: poisson(20/s), operations: { read: 100% }, timeout: 100ms, resolve: ttl }
faults:
  - { at: 500ms, for: 500ms, crash: b }
  - { at: 2s, for: 1s, crash: "[a, b]" }
sweep:
  variant:
    dns:
      nodes.it.params.ttl: 50ms
    anycast:
      nodes.it.model: regions/anycast
      clients.app.resolve: null
    negative:
      nodes.it.params.ttl: 50ms
      nodes.it.params.negativeTtl: 100ms
      faults: [ { at: 1s, request: it, f: remove-record }, { at: 2s, request: it, f: restore-record } ]
    resolver:
      nodes.it.params.ttl: 50ms
      nodes.other: { model: regions/dns, params: { upstream: [ a ] } }
      nodes.cache: { model: regions/resolver, params: { like: unbound@1.17, upstream: it } }
      clients.app.target: cache
