# Command: run
# Answer: FAIL
# Because: 50/s x 20% misses x 1MB x 8 = 80Mbps, 80% of the origin link
question: Does the CDN keep the origin's link below 60 %?
nodes:
  cdn: { model: caching/http-proxy, params: { upstream: origin, hitRatio: 80% } }
  origin: { model: service, bandwidth: 100Mbps, params: { operations: [ compute 2ms ] } }
clients:
  users: { target: cdn, arrivals: poisson(50/s), operations: { read: 100% }, keys: uniform(100k), responseSize: 1MB, timeout: 10s }
expect:
  - utilisation(origin.network-out) < 60%
