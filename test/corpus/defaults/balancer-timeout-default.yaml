# Command: run
# Answer: PASS
# Because: 15s < 60s
duration: 100s
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, params: { operations: [ wait 15s ] } }
clients:
  users: { target: lb, arrivals: constant(2/s), timeout: 100s }
expect:
  - availability(users) > 90%
