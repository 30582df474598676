# yaml-language-server: $schema=../foretell.schema.json
#
# Eight servers share one queue, at 80 % load (M/M/8: Erlang 1917; Kleinrock, Queueing Systems, volume 1, 1975, §3.5).
# The probability of waiting is 46 %, the mean wait is 2.9 ms, and the p99 response time is 51 ms. With a queue at each
# server, the p99 is 230 ms (pooling-queue-each.yaml), because customers wait for one server while another is idle.
#
#     foretell compare scenarios/queueing/pooling-queue-each.yaml scenarios/queueing/pooling-one-queue.yaml
name: Eight servers, one queue
question: How long do customers wait in one queue for eight servers?
duration: 200s
warmUp: 10s
runs: 10
nodes:
  desks: { model: queueing/station, count: 1, params: { servers: 8, service: exponential(10ms) } }
network:
  latency: 0ms
clients:
  people: { target: desks, balance: random, arrivals: poisson(640/s), operations: { request: 100% }, history: false }
expect:
  - delayed(desks) < 50%
  - mean(desks.wait) < 3.5ms
  - p99(people) < 60ms
report: [ comparison, latency-percentiles, latency-distribution ]
