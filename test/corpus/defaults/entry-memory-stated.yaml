# Command: run
# Answer: PASS
# Because: 10Mi < 100Mi
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  cache: { model: redis, resources: { limits: { memory: 100Mi } }, runtime: { memory: { base: 10Mi, perEntry: 0 } }, params: { upstream: api, capacity: 1000, valueSize: 1MB, start: cold } }
clients:
  users: { target: cache, arrivals: constant(10/s), keys: uniform(1000), operations: { read: 100% } }
expect:
  - restarts(cache) < 1
