# yaml-language-server: $schema=../foretell.schema.json
#
# One server has exponential service times of 10 ms on average (M/M/1). The response time is exponential with mean 10 ms
# / (1 - load), so its 99th percentile is ln(100) = 4.605 times that mean (Kleinrock, Queueing Systems, volume 1, 1975,
# §3.2). The p99 is 51 ms at 10 % load, 92 ms at 50 %, 230 ms at 80 %, 461 ms at 90 % and 921 ms at 95 %. Raising the
# load from 90 % to 95 % therefore doubles the latency.
#
#     foretell sweep scenarios/queueing/hockey-stick.yaml
name: The hockey stick
question: Up to which utilisation of a server are latencies acceptable?
duration: 2000s
warmUp: 50s
runs: 20
nodes:
  server: { model: queueing/station, params: { servers: 1, service: exponential(10ms) } }
network:
  latency: 0ms
clients:
  users: { target: server, arrivals: poisson(80/s), operations: { request: 100% }, history: false }
sweep:
  clients.users.arrivals: poisson(10/s..90/s:9), poisson(95/s)
# These bounds hold at every load. At 95 % the server still keeps up, but p99 is a second for 10 ms of work.
expect:
  - utilisation(server) < 96%
  - mean(users) < 240ms
  - p99(users) > 48ms
  - p99(users) < 1200ms
report: [ latency-against-load ]
