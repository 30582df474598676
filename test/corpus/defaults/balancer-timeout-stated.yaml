# Command: run
# Answer: FAIL
# Because: 15s > 10s
duration: 100s
nodes:
  lb: { model: load-balancer, params: { upstream: api, timeout: 10s } }
  api: { model: service, params: { operations: [ wait 15s ] } }
clients:
  users: { target: lb, arrivals: constant(2/s), timeout: 100s }
expect:
  - availability(users) > 90%
