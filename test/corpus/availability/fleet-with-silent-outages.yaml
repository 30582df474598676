# Command: run
# Answer: PASS
# Because: detection takes 1 + 3 x 2 + 2 x 2 = 11s, for each node's share, every 7d: unavailability 11 / 604800 = 1.8e-5 against 5e-5.
duration: 30d
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 24, params: { cores: 1, operations: [ compute 50ms ] } }
clients:
  users: { target: lb, arrivals: poisson(100/s), timeout: 1s }
faults: [ { outage: api, mtbf: 7d, mttr: "lognormal(p50=30min, p99=4h)" } ]
expect: [ availability(users) > 99.995% ]
