# Command: limit
# Answer: 200..255
# Because: 20 % of requests miss and go to a vendor that allows 50/s: 250/s. Bottleneck is the vendor's rate limit; api is 19 % busy.
nodes:
  api:
    model: service
    count: 2
    params:
      cores: 2
      operations:
        lookup: [ compute 3ms, call cache.read, if missing: [ call quota, call cache.fill ] ]
  cache: { model: redis, params: { hitRatio: 80% } }
  quota: { model: gateway, params: { upstream: maps, limit: 50, period: 1s } }
  maps: { model: service, params: { operations: [ wait 90ms ] } }
clients:
  users: { target: api, arrivals: poisson(100/s) }
expect:
  - error-rate(users) < 0.5%
