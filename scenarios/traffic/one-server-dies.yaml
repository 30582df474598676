# yaml-language-server: $schema=../foretell.schema.json
#
# A crashed server refuses connections immediately, so it always has the fewest open connections. Without health checks,
# least-connections balancing therefore sends it most of the requests instead of a third. Health checks every 2 s remove
# the server after 4 to 6 s. Passive ejection removes it after five failed requests. A retry hides the remaining errors.
#
#     foretell sweep scenarios/traffic/one-server-dies.yaml
name: One of three servers dies
question: How many requests fail if one of three servers dies, with and without health checks?
duration: 60s
warmUp: 2s
nodes:
  lb:
    model: traffic/load-balancer
    params: { upstream: api, balance: least-connections, check: connect }
  api:
    model: service
    count: 3
    params: { threads: 16, operations: [ wait lognormal(p50=100ms, p99=400ms) ] }
network: { latency: 0.5ms }
clients:
  users: { target: lb, arrivals: poisson(100/s), operations: { read: 100% }, timeout: 2s }
faults:
  - { at: 15s, for: 30s, crash: api/2 }
expect:
  - availability(users) > 75% in every 30s
sweep:
  checks:
    every 2 s: {}
    off: { nodes.lb.params.check: none }
    off with round robin: { nodes.lb.params.check: none, nodes.lb.params.balance: round-robin }
    with ejection: { nodes.lb.params.maxFails: 5 }
    with a retry: { nodes.lb.params.attempts: 2 }
