# Command: run
# Answer: FAIL
# Because: A third of the calls fail for 20 of 300 s, so the availability is 97.8 %.
question: Is one attempt enough if a node is down for 20 s?
duration: 5min
nodes:
  web:
    model: service
    params: { cores: 4, operations: [ compute 2ms, call stock ] }
    calls: { stock: { timeout: 1s, attempts: 1 } }
  stock: { model: service, count: 3, params: { cores: 2, operations: [ compute 5ms ] } }
clients:
  users: { target: web, arrivals: poisson(80/s) }
faults:
  - { at: 3min, for: 20s, crash: stock/1 }
expect:
  - availability(users) > 99.9%
  - p99(users) < 300ms
