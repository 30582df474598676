# Command: run
# Answer: PASS
# Because: 10M keys hardly repeat within 1s
duration: 20s
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  gw: { model: gateway, params: { upstream: api, limit: 1, limitPer: key } }
clients:
  users: { target: gw, arrivals: constant(30/s), keys: uniform(10M) }
expect:
  - availability(users) > 90%
