# Command: run
# Answer: PASS
# Because: all 1000 keys are held
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  cache: { model: redis, params: { upstream: api, capacity: 1000, cachedOperations: [ view ] } }
clients:
  users: { target: cache, arrivals: constant(10/s), keys: uniform(1000), operations: { view: 100% } }
expect:
  - hit-ratio(cache) > 80%
