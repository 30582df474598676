# yaml-language-server: $schema=../foretell.schema.json
#
# This is the simplest queue: one server at 80 % load. Theory (M/M/1) predicts a mean response time of 1 / (mu - lambda)
# = 5 ms, and a 99th percentile of ln(100) * 5 ms = 23 ms.
name: One server at 80 % load
question: How long do requests wait for a server at 80 % load?
duration: 200s
warmUp: 5s
runs: 5
nodes:
  server: { model: examples/station, params: { servers: 1, service: exponential(1ms) } }
network:
  latency: 0ms
clients:
  users: { target: server, arrivals: poisson(800/s), operations: { request: 100% } }
expect:
  - mean(users) < 6ms
  - p99(users) < 30ms
