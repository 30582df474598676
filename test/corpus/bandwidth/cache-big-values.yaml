# Command: run
# Answer: PASS
# Because: out: 80/s x 90% x 500kB x 8 = 288Mbps = 58% of 500Mbps; fills in: 32Mbps = 6.4%
question: Can Redis serve 500 kB pages?
nodes:
  api: { model: service, count: 2, params: { operations: { view: [ call cache.read, if missing: [ call db.read, call cache.fill ] ] } } }
  cache: { model: redis, bandwidth: 500Mbps, params: { hitRatio: 90% } }
  db: { model: postgres, params: { cores: 4, service: 5ms } }
clients:
  users: { target: api, arrivals: poisson(80/s), keys: uniform(100k), responseSize: 500kB }
expect:
  - utilisation(cache.network-out) < 62%
  - utilisation(cache.network-in) > 5%
  - p99(users) < 200ms
