# Command: run
# Answer: FAIL
# Because: 43,200 calls a day meet a quota of 40,000.
nodes:
  edge: { model: gateway, params: { upstream: api, algorithm: fixed-window, limit: 40000, period: 24h } }
  api: { model: service, params: { operations: [ wait 100ms ] } }
clients: { users: { target: edge, arrivals: poisson(0.5/s) } }
expect: [ availability(users) > 99% ]
