# Command: run
# Answer: FAIL
# Because: 3000/(10-5) = 600s, then 50%
duration: 60s
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  gw: { model: gateway, params: { upstream: api, limit: 5, burst: 3000 } }
clients:
  users: { target: gw, arrivals: constant(10/s) }
expect:
  - availability(users) > 90%
