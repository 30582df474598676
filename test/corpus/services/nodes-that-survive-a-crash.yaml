# Command: size --vary nodes.api.count=2..12 --surviving crash(api/1)
# Answer: 5
# Because: 2000/s x 6ms = 12 cores; 3 survivors are 100% busy, 4 are 75% busy with an M/M/4 p99 of about 40ms
name: API fleet that survives a node loss
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 4, params: { cores: 4, operations: [ compute exponential(6ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(2000/s) }
expect:
  - p99(users) < 60ms
  - availability(users) > 99.9%
