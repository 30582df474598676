# Command: run
# Answer: PASS
# Because: no limit
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  gw: { model: gateway, params: { upstream: api, period: 10s } }
clients:
  users: { target: gw, arrivals: constant(30/s) }
expect:
  - availability(users) > 90%
