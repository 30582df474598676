# Command: run
# Answer: FAIL
# Because: 10 keys x 1/s of 30/s <= 33%
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  gw: { model: gateway, params: { upstream: api, limit: 1, limitPer: key } }
clients:
  users: { target: gw, arrivals: constant(30/s), keys: uniform(10) }
expect:
  - availability(users) > 90%
