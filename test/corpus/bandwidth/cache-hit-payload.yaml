# Command: run
# Answer: FAIL
# Because: 200kB at 1MB/s = 200ms
duration: 20s
continue: false
network: { bandwidth: 8Mbps }
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  cache: { model: redis, params: { upstream: api, capacity: 1000, valueSize: 200kB } }
clients:
  users: { target: cache, arrivals: constant(2/s), keys: uniform(1000), operations: { read: 100% } }
expect:
  - p50(users) < 100ms
