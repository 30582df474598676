# Command: limit
# Answer: 420..500
# Because: One request in five uses a quota of 100/s.
question: How much traffic until the geocoder quota of 100/s hurts?
nodes:
  api: { model: service, count: 3, params: { cores: 2, threads: 100, operations: [ compute 3ms, by chance: { 20%: [ call quota ] } ] } }
  quota: { model: gateway, params: { upstream: geocoder, limit: 100, period: 1s } }
  geocoder: { model: service, params: { operations: [ "wait lognormal(p50=50ms, p99=200ms)" ] } }
clients:
  users: { target: api, arrivals: poisson(200/s) }
expect:
  - availability(users) > 99.9%
