# Command: limit
# Answer: 42..51
# Because: 12 threads / 250 ms = 48/s
duration: 2min
nodes:
  api: { model: service, params: { operations: [ compute 2ms, publish labels ] } }
  labels: { model: queue, params: { consumers: printer } }
  printer: { model: service, count: 3, params: { threads: 4, operations: [ call carrier ] } }
  carrier: { model: service, params: { operations: [ wait 250ms ] } }
clients:
  depots: { target: api, arrivals: poisson(20/s) }
expect:
  - lag(labels) < 5s
