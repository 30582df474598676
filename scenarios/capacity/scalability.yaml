# yaml-language-server: $schema=../foretell.schema.json
#
# From measurements to a model. scalability.csv contains the throughput of SPEC SDM91 with 1 to 216 users, from Gunther,
# Guerrilla Capacity Planning (2007). The Universal Scalability Law, X(n) = lambda n / (1 + sigma (n - 1) + kappa n (n -
# 1)), fits it with lambda = 90, sigma = 2.77 % (contention) and kappa = 0.0104 % (crosstalk). The R package usl gives
# the same result (sigma 0.0277, kappa 0.000104, peak at 96.5 users):
#
#     foretell theory usl --measurements scenarios/capacity/scalability.csv
#
# The station below uses these coefficients. An hour of the table is a second here, so one script takes 11.1 ms. Above
# about sqrt((1 - sigma) / kappa) = 96 users, throughput falls.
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
  users: { count: 96, target: machine, balance: pinned, arrivals: closed(0s), operations: { script: 100% }, timeout: 60s, history: false }
sweep:
  clients.users.count: 1, 9, 18, 36, 54, 72, 96, 108, 144, 180, 216
# Bounds for any number of users: 90/s with one, 1,884/s at the peak.
expect:
  - throughput(users) > 85/s
  - throughput(users) < 1950/s
report: [ scalability, latency-against-load ]
