# Command: run
# Answer: PASS
# Because: max(120, 200) + 5 = 205 ms < 260 ms
duration: 60s
nodes:
  checkout: { model: service, params: { operations: [ compute 5ms, parallel: [ call tax, call shipping ] ] } }
  tax: { model: service, params: { operations: [ wait 120ms ] } }
  shipping: { model: service, params: { operations: [ wait 200ms ] } }
clients:
  users: { target: checkout, arrivals: poisson(60/s) }
expect:
  - p99(users) < 260ms
