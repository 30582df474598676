# yaml-language-server: $schema=../foretell.schema.json
#
# One server needs 10 ms per request on average. The service times are constant (M/D/1), exponential (M/M/1), or a mix
# of nine short requests for each one of 55 ms (M/H2/1). By the formula of Pollaczek (1930) and Khinchine (1932), the
# mean wait is load / (1 - load) * (1 + scv) / 2 * 10 ms. Here scv is the variance divided by the squared mean, which is
# 0, 1 and 5.5 for the three distributions. At 80 % load, the mean waits are 20, 40 and 130 ms. The wait therefore
# depends on variability as well as on the load and the mean.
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
  users: { target: server, arrivals: poisson(80/s), operations: { request: 100% }, history: false }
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
