# Command: run
# Answer: PASS
# Because: The busiest resource is the cores of api, at 50 %.
question: Is the booking service ready to launch?
nodes:
  edge: { model: gateway, params: { upstream: lb, limit: 5000, period: 1s } }
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 4
    params:
      cores: 2
      threads: 100
      operations:
        view: [ compute 4ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
        book: [ compute 4ms, call pay, call db.write, publish mails ]
    calls: { cache: { timeout: 50ms, fallback: value(null) }, pay: { timeout: 2s }, db: { limit: pool(15), balance: read-replicas } }
  scaler: { model: autoscaler, params: { group: api, min: 4, max: 8, target: 60% } }
  cache: { model: redis, params: { hitRatio: 90% } }
  db: { model: postgres, count: 2, params: { cores: 4, service: { read: 3ms, write: 5ms }, failoverAfter: 30s } }
  pay: { model: service, params: { operations: [ "wait lognormal(p50=150ms, p99=600ms)" ] } }
  mails: { model: queue, params: { consumers: mailer } }
  mailer: { model: service, count: 3, params: { threads: 8, operations: [ wait 200ms ] } }
clients:
  users: { target: edge, arrivals: poisson(1000/s), operations: { view: 95%, book: 5% } }
expect:
  - p99(users.view) < 100ms
  - availability(users) > 99.9%
  - lag(mails) < 30s
