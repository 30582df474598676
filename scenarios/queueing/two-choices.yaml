# yaml-language-server: $schema=../foretell.schema.json
#
# A dispatcher spreads requests over ten servers at 70 % load. With a random choice, each server is an M/M/1 queue, and
# the p99 response time is 154 ms. Choosing the less loaded of two random servers more than halves it (Mitzenmacher, The Power
# of Two Choices in Randomized Load Balancing, IEEE TPDS 12(10), 2001).
#
#     foretell sweep scenarios/queueing/two-choices.yaml
name: The power of two choices
question: How much shorter is the response time if a dispatcher compares two servers instead of choosing one at random?
duration: 60s
warmUp: 2s
runs: 5
nodes:
  front: { model: queueing/dispatcher, params: { upstream: servers, balance: power-of-d } }
  servers: { model: queueing/station, count: 10, params: { servers: 1, service: exponential(10ms) } }
network:
  latency: 0ms
clients:
  users: { target: front, arrivals: poisson(700/s), operations: { request: 100% }, history: false }
sweep:
  nodes.front.params.balance: [ random, power-of-d, least-connections ]
