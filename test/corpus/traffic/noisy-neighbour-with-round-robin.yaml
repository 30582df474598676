# Command: run
# Answer: FAIL
# Because: The slow node gets 312/s, and serves 167/s.
question: Does one node that is 4x slower (noisy neighbour) break the SLO?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 8, params: { cores: 4, operations: [ compute exponential(6ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(2500/s) }
faults:
  - { at: 20s, for: 60s, slow: api/1, by: 4 }
expect:
  - p99(users) < 150ms in every 10s
