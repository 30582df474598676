# Command: run
# Answer: FAIL
# Because: 180 x 1MB > 100Mi
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  cache: { model: redis, resources: { limits: { memory: 100Mi } }, runtime: { memory: { base: 10Mi } }, params: { upstream: api, capacity: 1000, valueSize: 1MB, start: cold } }
clients:
  users: { target: cache, arrivals: constant(10/s), keys: uniform(1000), operations: { read: 100% } }
expect:
  - restarts(cache) < 1
