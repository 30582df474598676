# Command: run
# Answer: FAIL
# Because: 2/s x 120s = 240 of 300 threads = 80% > 70% once filled; only the empty start (40% over the first 2min) is below.
duration: 2min
nodes:
  jobs: { model: queue, params: { consumers: encoder } }
  encoder: { model: service, count: 6, params: { threads: 50, operations: [ wait constant(120s) ] } }
clients:
  uploads: { target: jobs, arrivals: poisson(2/s) }
expect:
  - utilisation(encoder.threads) < 70%
