# Command: run
# Answer: PASS
# Because: the replicas are 45 % busy, and the p99 is about 450 ms.
name: Parts catalogue
question: Do 99 % of requests finish within 800 ms?
nodes:
  api:
    model: service
    count: 2
    params:
      cores: 1
      operations:
        view: [ compute 5ms, call cache.read, if missing: [ call db.read, call cache.fill ] ]
        edit: [ compute 5ms, call db.write, call cache.invalidate ]
    calls:
      cache: { timeout: 50ms, fallback: value(null) }
      db: { timeout: 2s, balance: read-replicas }
  cache: { model: redis, params: { hitRatio: 50% } }
  db: { model: postgres, count: 3, params: { cores: 1, service: { read: constant(200ms), write: constant(50ms) }, replication: async, failoverAfter: 10s } }
clients:
  buyers: { target: api, arrivals: poisson(10/s), operations: { view: 90%, edit: 10% }, timeout: 3s }
expect:
  - p99(buyers) < 800ms
  - availability(buyers) > 99%
