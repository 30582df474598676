# yaml-language-server: $schema=../foretell.schema.json
#
# Eight servers at 80 % load have one queue each, and every customer chooses a queue at random. Each server is an M/M/1
# queue (Kleinrock, Queueing Systems, volume 1, 1975, §3.2). 80 % of the customers have to wait, and the mean wait is
# 40 ms. The p99 response time is ln(100) * 50 ms = 230 ms. If the servers share one queue, the p99 is 51 ms
# (pooling-one-queue.yaml).
#
#     foretell compare scenarios/queueing/pooling-queue-each.yaml scenarios/queueing/pooling-one-queue.yaml
name: Eight servers, eight queues
question: How long do customers wait if each of eight servers has its own queue?
duration: 200s
warmUp: 10s
runs: 10
nodes:
  desks: { model: queueing/station, count: 8, params: { servers: 1, service: exponential(10ms) } }
network:
  latency: 0ms
clients:
  people: { target: desks, balance: random, arrivals: poisson(640/s), operations: { request: 100% }, history: false }
expect:
  - delayed(desks) > 75%
  - mean(desks.wait) > 35ms
  - p99(people) > 200ms
report: [ comparison, latency-percentiles, latency-distribution ]
