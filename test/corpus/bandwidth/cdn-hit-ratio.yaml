# Command: run
# Answer: PASS
# Because: 250 of 1000 uniform keys = 25% hits; origin 30 x .75 x 1MB = 180Mbps of 400 = 45%; cdn out 24%, in 18%
nodes:
  cdn: { model: caching/http-proxy, bandwidth: 1Gbps, params: { upstream: origin, capacity: 250, ttl: 1h } }
  origin: { model: service, bandwidth: 400Mbps, params: { operations: { read: [ compute 2ms ] } } }
clients:
  users: { target: cdn, arrivals: poisson(30/s), operations: { read: 100% }, keys: uniform(1000), responseSize: 1MB }
expect:
  - utilisation(origin.network-out) < 52%
  - utilisation(cdn.network-out) < 30%
  - utilisation(cdn.network-in) < 22%
  - hit-ratio(cdn) > 20%
