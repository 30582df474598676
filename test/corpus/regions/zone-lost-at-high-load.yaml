# Command: size --vary nodes.api.count=6..18 --surviving zone
# Answer: 11
# Because: 6,400/s x 4 ms = 25.6 cores, which needs seven surviving nodes. Ten nodes leave six, and eleven leave seven.
regions: { us: { zones: 3 } }
nodes:
  lb: { model: load-balancer, count: 3, placement: [ us ], params: { upstream: api } }
  api: { model: service, count: 9, placement: [ us ], params: { cores: 4, operations: [ compute 4ms ] } }
clients: { users: { target: lb, arrivals: poisson(6400/s), attempts: 3, timeout: 300ms } }
expect: [ p95(users) < 900ms, availability(users) > 99% ]
