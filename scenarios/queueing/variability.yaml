# yaml-language-server: $schema=../foretell.schema.json
#
# One server, 10 ms of work per request on average, and three distributions: constant (M/D/1), exponential (M/M/1), and
# nine short requests for each one of 55 ms (M/H2/1). Pollaczek (1930) and Khinchine (1932): the mean wait is
# load / (1 - load) * (1 + scv) / 2 * 10 ms, where scv, variance over squared mean, is 0, 1 and 5.5. At 80 % load
# that is 20, 40 and 130 ms. So the wait depends on variability as well as on load and mean.
#
#     foretell sweep scenarios/queueing/variability.yaml
name: Variable service times
question: How much longer is the queue if requests differ in size, at the same mean and load?
duration: 1000s
warmUp: 50s
runs: 10
nodes:
  server: { model: queueing/station, params: { service: exponential(10ms) } }
network:
  latency: 0ms
clients:
  users: { target: server, arrivals: poisson(80/s), operations: { request: 100% }, timeout: 60s, history: false }
sweep:
  nodes.server.params.service:
    - 10ms
    - exponential(10ms)
    - hyperexponential(90% 5ms, 10% 55ms)
  clients.users.arrivals: poisson(10/s..90/s:9)
# At every point the formula gives a mean wait between 0.6 ms (constant, 10 %) and 293 ms (M/H2/1, 90 %).
expect:
  - mean(server.wait) > 0.5ms
  - mean(server.wait) < 350ms
  - utilisation(server) < 91%
report: [ latency-against-load ]
