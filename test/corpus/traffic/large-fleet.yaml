# Command: run
# Answer: PASS
# Because: 20k x 100ms / 4,000 cores = 50%. Round robin gives D/M/2, with little waiting: p99 about 475ms (4.6 x 100ms plus waiting). No cache.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 2000, params: { cores: 2, operations: [ compute exponential(100ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(20000/s) }
expect:
  - p99(users) < 700ms
  - availability(users) > 99.9%
  - utilisation(api.cores) < 70%
