# Command: run
# Answer: FAIL
# Because: each node is slow 1h in 25h, so 4% of requests take 400ms, and the p99 is 400ms against 200ms. Unavailability 0.
duration: 30d
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 4, params: { cores: 8, operations: [ compute constant(20ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(20/s), timeout: 2s }
faults: [ { slow: api, by: 20, mtbf: 1d, mttr: 1h } ]
expect: [ p99(users) < 200ms, p90(users) < 200ms, availability(users) > 99.99% ]
