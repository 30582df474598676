# yaml-language-server: $schema=../foretell.schema.json
#
# The simplest queue: one server at 80 % load. Theory (M/M/1) predicts 1 / (mu - lambda) = 5 ms in the station on
# average, and ln(100) * 5 ms = 23 ms for the 99th percentile.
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
