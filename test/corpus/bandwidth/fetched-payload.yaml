# Command: run
# Answer: FAIL
# Because: 2 hops x 200ms
duration: 20s
continue: false
network: { bandwidth: 8Mbps }
nodes:
  api: { model: service, params: { operations: [ call b ] } }
  b: { model: service, responseSize: 200kB, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: api, arrivals: constant(2/s), keys: uniform(1000), operations: { read: 100% } }
expect:
  - p50(users) < 300ms
