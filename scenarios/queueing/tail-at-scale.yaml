# yaml-language-server: $schema=../foretell.schema.json
#
# Dean and Barroso, The Tail at Scale, CACM 56(2), 2013: a server responds in 10 ms, but takes more than a second for one
# request in a hundred. A request that needs n servers is slow with probability 1 - 0.99^n: 1 % for one, 9.6 % for 10,
# 63 % for 100 (as in the paper), 99.996 % for 1,000.
#
# With hedging, a server that has not responded within 20 ms is replaced by another one, for 1 % more work. Then a
# request is slow only if both are slow: 1 - 0.9999^n, 1 % for 100 and 18 % for 2,000 (the paper: "almost one in five").
#
#     foretell sweep scenarios/queueing/tail-at-scale.yaml
name: The tail at scale
question: How slow is a request that waits for the slowest of up to 2,000 servers, and how much does hedging help?
duration: 22s
runs: 10
nodes:
  root: { model: queueing/fork-join, params: { upstream: leaf, fanOut: 100, hedgeAfter: 20ms } }
  leaf:
    model: queueing/station
    count: 2000
    params: { servers: unlimited, service: "mixture(99% uniform(5ms, 15ms), 1% uniform(1s, 1.5s))" }
network:
  latency: 0ms
clients:
  users: { target: root, arrivals: poisson(20/s), until: 20s, operations: { request: 100% }, timeout: 10s, history: false }
sweep:
  nodes.root.params.hedgeAfter: [ none, 20ms ]
  nodes.root.params.fanOut: [ 1, 10, 50, 100, 200, 500, 1000, 2000 ]
expect:
  - availability(users) >= 100%
  - max(users) < 1600ms
report: [ latency-against-load ]
