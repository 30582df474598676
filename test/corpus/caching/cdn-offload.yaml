# Command: run
# Answer: PASS
# Because: 5 % of 200/s = 10/s at the origin, 30 % of one core
duration: 60s
nodes:
  cdn: { model: caching/http-proxy, params: { upstream: web, hitRatio: 95% } }
  web: { model: service, params: { cores: 1, operations: [ compute 30ms ] } }
clients:
  visitors: { target: cdn, arrivals: poisson(200/s) }
expect:
  - request-rate(web) < 20/s
  - utilisation(web) < 50%
