# Command: run
# Answer: FAIL
# Because: One node does 20/s against 60/s, and new nodes take 3 min to start, so at least 40/s x 180 s = 7,200 of 108,000 requests are rejected: 6.7 % against 2 %.
question: Does a launch from one node keep errors under 2 % in its first half hour?
duration: 30min
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 1, lifecycle: { start: 3min }, params: { cores: 1, threads: 4, queueLimit: 20, operations: [ compute 50ms ] } }
  scaler: { model: autoscaler, params: { group: api, min: 1, max: 10, target: 60% } }
clients:
  users: { target: lb, arrivals: poisson(60/s) }
expect:
  - error-rate(users) < 2%
