# Command: run
# Answer: FAIL
# Because: 200 reads of 1000 keys hit about 10%
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  cache: { model: redis, params: { upstream: api, capacity: 1000, start: cold } }
clients:
  users: { target: cache, arrivals: constant(10/s), keys: uniform(1000), operations: { read: 100% } }
expect:
  - hit-ratio(cache) > 80%
