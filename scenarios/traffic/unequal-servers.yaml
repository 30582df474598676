# yaml-language-server: $schema=../foretell.schema.json
#
# Two of six servers take three times as long. The fleet is 30 % busy, but round robin keeps the old servers 70 % busy.
# Weights fix that if they are maintained. Least connections and power of two choices need no weights. Peak EWMA
# also avoids the old servers while they are idle.
#
#     foretell sweep scenarios/traffic/unequal-servers.yaml
name: Unequal servers
question: Which balancing algorithm gives the lowest latency if some servers are slower?
duration: 240s
warmUp: 5s
runs: 3
nodes:
  lb:
    model: traffic/load-balancer
    params: { upstream: [ new, old ], balance: least-connections }
  new: { model: queueing/station, count: 4, params: { service: exponential(10ms) } }
  old: { model: queueing/station, count: 2, params: { service: exponential(30ms) } }
network: { latency: 0.2ms }
clients:
  users: { target: lb, arrivals: poisson(140/s), operations: { read: 100% } }
expect:
  - p99(users) < 200ms
sweep:
  balance:
    least connections: {}
    round robin: { nodes.lb.params.balance: round-robin }
    weights of 3 to 1: { nodes.lb.params.balance: smooth-weighted, nodes.lb.params.weights: [ 3, 1 ] }
    two choices: { nodes.lb.params.balance: power-of-d }
    least response time: { nodes.lb.params.balance: peak-ewma }
