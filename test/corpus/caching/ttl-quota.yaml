# Command: run
# Answer: FAIL
# Because: each of 1000 keys gets 0.1/s; TTL 10 s gives hit ratio 1/(1+1) = 50 %, so 50/s at billing > 25/s. Remedy: TTL above 30 s.
nodes:
  api:
    model: service
    count: 2
    params:
      operations:
        entitlements: [ compute 2ms, call cache.read, if missing: [ call billing, call cache.fill ] ]
  cache: { model: redis, params: { capacity: 100k, ttl: 10s } }
  billing: { model: service, params: { operations: [ wait 120ms ] } }
clients:
  users: { target: api, arrivals: poisson(100/s), keys: uniform(1000) }
expect:
  - request-rate(billing) < 25/s
