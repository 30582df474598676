# Command: size --vary nodes.api.count=2..20 --surviving crash(api/1)
# Answer: 8
# Because: 6,000/s x 4 ms = 24 cores, which six nodes only just have. Seven suffice, and one more is lost. The health check needs a few seconds to notice that.
question: How many API nodes carry 6000/s with one node lost?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 10, params: { cores: 4, operations: [ compute exponential(4ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(6000/s) }
expect:
  - p99(users) < 60ms
  - availability(users) > 99.9%
