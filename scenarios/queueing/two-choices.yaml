# yaml-language-server: $schema=../foretell.schema.json
#
# A dispatcher spreads requests over twenty servers at 80 % load. With a random choice, each server is an M/M/1 queue, and
# the mean wait is 40 ms. Choosing the less loaded of two random servers cuts it to about 10 ms (Mitzenmacher, The Power
# of Two Choices in Randomized Load Balancing, IEEE TPDS 12(10), 2001).
#
#     foretell sweep scenarios/queueing/two-choices.yaml
name: The power of two choices
question: How much shorter is the wait if a dispatcher compares two servers instead of choosing one at random?
duration: 20s
warmUp: 2s
runs: 5
nodes:
  front: { model: queueing/dispatcher, params: { upstream: servers, balance: power-of-d } }
  servers: { model: queueing/station, count: 20, params: { servers: 1, service: exponential(10ms) } }
network:
  latency: 0ms
clients:
  users: { target: front, arrivals: poisson(1600/s), operations: { request: 100% }, timeout: 10s, history: false }
sweep:
  nodes.front.params.balance: [ random, power-of-d, least-connections ]
