# Command: size --vary nodes.api.count=2..10
# Answer: 5
# Because: 220/s x 30 ms = 6.6 cores, so 4 surviving nodes of two, plus the one lost. Client retries cover detection.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 3, params: { cores: 2, operations: [ compute 30ms ] } }
clients:
  users: { target: lb, arrivals: poisson(220/s), timeout: 2s, attempts: 3 }
faults:
  - { at: 20s, crash: api/1 }
expect:
  - p95(users) < 500ms
  - availability(users) > 99%
