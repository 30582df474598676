# Command: run
# Answer: FAIL
# Because: 230/s x 20 ms = 4.6 cores; 6 cores (77%) fall to 4 (115%). Bottleneck api cores; remedy 3 cores each or 5-6 nodes.
regions: { eu: { zones: [a, b, c] } }
nodes:
  lb: { model: load-balancer, placement: [a], params: { upstream: api } }
  api: { model: service, count: 3, placement: [a, b, c], params: { cores: 2, operations: [compute 20ms] } }
clients:
  users: { target: lb, arrivals: poisson(230/s) }
faults: [ { at: 30s, for: 90s, crash: zone(c) } ]
expect: [ p90(users) < 500ms during faults ]
