# Command: run
# Answer: PASS
# Because: M/M/1, mu 20/s, lambda 10/s: mean 100 ms, p99 460 ms
duration: 10min
nodes:
  pdf: { model: service, params: { cores: 1, operations: [ compute exponential(50ms) ] } }
clients:
  users: { target: pdf, arrivals: poisson(10/s) }
expect:
  - mean(users) < 130ms
  - p99(users) < 650ms
