# Command: run
# Answer: FAIL
# Because: The only key expires every 30 min, and its refill takes 800 ms, so 7 % of that window waits for over 100 ms.
nodes:
  cache: { model: caching/cache, params: { upstream: origin, ttl: 30min, stampede: single-flight } }
  origin: { model: service, params: { operations: [ wait 800ms ] } }
clients: { users: { target: cache, arrivals: poisson(5000/s), operations: { read: 100% }, keys: uniform(1) } }
expect: [ p99(users) < 100ms in every 10s ]
