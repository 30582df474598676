# Command: limit
# Answer: 98..108
# Corrected: four round trips of 2 ms make it 107 ms, so saturation is at 112/s, and the p99 breaks earlier.
# Because: 12 sync workers held for 10 + 3x3 + 80 = about 101 ms: 119/s. Bottleneck api threads, mostly waiting for idp; cores are 20 % busy.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 3
    params: { cores: 2, threads: 4, operations: [ call idp, compute 10ms, call db.read, call db.read, call db.read ] }
  idp: { model: service, params: { operations: [ wait 80ms ] } }
  db: { model: postgres, params: { cores: 4, service: 3ms } }
clients:
  users: { target: lb, arrivals: poisson(60/s) }
expect:
  - p99(users) < 500ms
