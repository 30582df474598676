# A load balancer whose servers are slow, fail and stop.
duration: 3s
nodes:
  it: { model: traffic/load-balancer, params: { upstream: a, timeout: 300ms } }
  a: { model: service, count: 2, params: { operations: [ wait exponential(100ms), fail 30% ] } }
  b: { model: service, count: 2, params: { operations: [ wait 10ms ] } }
clients:
  app: { count: 4, target: it, arrivals: poisson(30/s), operations: { read: 50%, write: 50% }, keys: uniform(3), timeout: 1s }
faults:
  - { at: 500ms, for: 500ms, pause: a/1 }
  - { at: 1.5s, for: 500ms, crash: a }
sweep:
  variant:
    checks:
      nodes.it.params.check: connect
      nodes.it.params.checkInterval: 100ms
      nodes.it.params.checkTimeout: 50ms
      nodes.it.params.fall: 1
      nodes.it.params.rise: 2
      nodes.it.params.backup: b
      nodes.it.params.backups: first
      nodes.it.params.spillBelow: 70%
    retries:
      nodes.it.params.attempts: 3
      nodes.it.params.redispatch: true
      nodes.it.params.retryErrors: true
      nodes.it.params.idempotent: [ write ]
      nodes.it.params.maxFails: 5
    resend:
      nodes.it.params.attempts: 3
      nodes.it.params.retryErrors: true
      nodes.it.params.resend: idempotent
    ring:
      nodes.it.params.balance: consistent-hash
      nodes.it.params.ringSize: 1024
    bounded:
      nodes.it.params.balance: consistent-hash
      nodes.it.params.loadBound: 125
    queue:
      nodes.it.params.maxConnections: 1
      nodes.it.params.queueLimit: 20
      nodes.it.params.queueScope: common
      nodes.it.params.queueTimeout: 500ms
      nodes.it.params.priorityOffset: 10ms
      clients.app.priority: 2
      clients.urgent: { target: it, arrivals: poisson(10/s), priority: 1 }
    connect:
      nodes.it.params.connections: close
      nodes.it.params.connectTimeout: 100ms
    cancel:
      nodes.it.params.abortOnClose: true
      clients.app.timeout: 50ms
      clients.app.cancel: on-answer
    resolve:
      nodes.it.params.upstream: name
      nodes.it.params.resolve: once
      nodes.name: { model: regions/dns, params: { upstream: [ a, b ], routing: weight, ttl: 100ms } }
