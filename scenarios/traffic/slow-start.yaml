# yaml-language-server: $schema=../foretell.schema.json
#
# A server is disabled, restarted and enabled again. Its caches are cold, so it is four times as slow for 10 s, and
# twice as slow for another 10 s. If it gets its full share of requests, its queue grows immediately. A slow start helps
# only if the weight rises more slowly than the server warms up. Here the server warms up as time passes, whereas a real
# server needs requests to warm up.
#
#     foretell sweep scenarios/traffic/slow-start.yaml
name: Slow start after a deploy
question: How long must the slow start be, so that users do not notice a cold server?
duration: 60s
warmUp: 2s
runs: 3
nodes:
  lb:
    model: traffic/load-balancer
    params: { upstream: api, slowStart: 40s }
  api:
    model: service
    count: 4
    params: { cores: 2, operations: [ compute lognormal(p50=25ms, p99=80ms) ] }
network: { latency: 0.5ms }
clients:
  users: { target: lb, arrivals: poisson(150/s), operations: { read: 100% }, timeout: 10s }
faults:
  - { at: 8s, request: lb, f: disable-server, nodes: api/1 }
  - { at: 10s, for: 4s, crash: api/1 }
  - { at: 15s, request: lb, f: enable-server, nodes: api/1 }
  - { at: 15s, for: 10s, slow: api/1, by: 4 }
  - { at: 25s, for: 10s, slow: api/1, by: 2 }
expect:
  - p99(users) < 250ms
  - availability(users) > 99.9%
sweep:
  start:
    over 40 s: {}
    over 20 s: { nodes.lb.params.slowStart: 20s }
    over 10 s: { nodes.lb.params.slowStart: 10s }
    at once: { nodes.lb.params.slowStart: none }
    at once, least connections: { nodes.lb.params.slowStart: none, nodes.lb.params.balance: least-connections }
