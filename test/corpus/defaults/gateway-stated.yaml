# Command: run
# Answer: FAIL
# Because: (100 + 200) of 600
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  gw: { model: gateway, params: { upstream: api, period: 10s, limit: 100 } }
clients:
  users: { target: gw, arrivals: constant(30/s) }
expect:
  - availability(users) > 90%
