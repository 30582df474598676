# Command: size --vary nodes.api.count=2..8
# Answer: 4
# Because: 120/s x 20 ms = 2.4 cores: 3 survivors; a few seconds of detection lose under 3 %
duration: 100s
nodes:
  lb: { model: load-balancer, params: { upstream: api, checkTimeout: 1s } }
  api: { model: service, params: { cores: 1, operations: [ compute 20ms ] } }
clients:
  users: { target: lb, arrivals: poisson(120/s) }
faults:
  - { at: 20s, crash: api/1 }
expect:
  - p95(users) < 300ms
