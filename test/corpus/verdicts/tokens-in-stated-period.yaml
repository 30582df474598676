# Command: run
# Answer: PASS
# Because: 300 of 3000 tokens used
duration: 60s
continue: false
nodes:
  api: { model: service, params: { operations: [ wait 10ms ] } }
  gw: { model: gateway, params: { upstream: api, limit: 5, burst: 3000 } }
clients:
  users: { target: gw, arrivals: constant(10/s) }
expect:
  - availability(users) > 90%
