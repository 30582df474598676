# Command: limit
# Answer: 140..160
# Because: 4 partitions so only 4 of 8 consumers work: 4 / 25 ms = 160/s. Remedy more partitions.
nodes:
  gps: { model: log, count: 3, params: { partitions: 4 } }
  eta: { model: consumer, count: 8, params: { log: gps, operations: [compute 25ms] } }
clients:
  trucks: { target: gps, arrivals: poisson(80/s), keys: uniform(20k) }
expect: [ lag(eta) < 5s ]
