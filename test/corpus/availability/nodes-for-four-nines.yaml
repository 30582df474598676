# Command: size --vary nodes.api.count=1..4
# Answer: 3
# Because: q = 1/49, and retries hide detection. Unavailability q^n = 2e-2, 4.2e-4, 8.5e-6 (about 3e-5 in the 9th year of 10) against 1e-4.
duration: 1y
nodes:
  lb: { model: load-balancer, params: { upstream: api, attempts: 3 } }
  api: { model: service, count: 2, params: { cores: 2, operations: { read: [ compute 5ms ] } } }
clients:
  users: { target: lb, arrivals: poisson(10/s) }
faults: [ { crash: api, mtbf: 2d, mttr: 1h } ]
expect: [ availability(users) > 99.99% ]
