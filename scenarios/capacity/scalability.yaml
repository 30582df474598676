# yaml-language-server: $schema=../foretell.schema.json
#
# This scenario builds a model from measurements. scalability.csv contains the throughput of SPEC SDM91 with 1 to 216
# users, from Gunther, Guerrilla Capacity Planning (2007). The Universal Scalability Law is X(n) = lambda n / (1 + sigma
# (n - 1) + kappa n (n - 1)). It fits the data with lambda = 90, sigma = 2.77 % (contention) and kappa = 0.0104 %
# (crosstalk). The R package usl gives the same result (sigma 0.0277, kappa 0.000104, peak at 96.5 users):
#
#     foretell theory usl --measurements scenarios/capacity/scalability.csv
#
# The station below uses these coefficients. The measurements count benchmark scripts per hour. Here one second stands
# for one hour, so a script takes 11.1 ms. Throughput falls above about sqrt((1 - sigma) / kappa) = 96 users.
#
#     foretell sweep scenarios/capacity/scalability.yaml
name: Scalability from measurements
question: At what number of users does throughput start to fall?
duration: 60s
warmUp: 5s
runs: 5
nodes:
  machine: { model: queueing/station, params: { servers: unlimited, service: exponential(11.11ms), contention: 2.773%, crosstalk: 0.01044% } }
network:
  latency: 0ms
clients:
  users: { count: 96, target: machine, balance: pinned, arrivals: closed(0s), operations: { script: 100% }, history: false }
sweep:
  clients.users.count: 1, 9, 18, 36, 54, 72, 96, 108, 144, 180, 216
# These bounds hold for any number of users. Throughput is 90/s with one user, and 1,884/s at the peak.
expect:
  - throughput(users) > 85/s
  - throughput(users) < 1950/s
report: [ scalability, latency-against-load ]
