# Command: size --vary nodes.workers.params.threads=20..60
# Answer: 27
# Because: By Erlang C, the p95 is 2.07 s with 26 threads and 1.92 s with 27.
question: How many worker slots in one shared pool answer 95 % of 40 thumbnail requests/s within 2 s?
nodes:
  workers:
    model: service
    count: 1
    params:
      threads: 30
      operations: [ wait exponential(600ms) ]
clients:
  uploads: { target: workers, arrivals: poisson(40/s), timeout: 30s }
expect:
  - p95(uploads) < 2s
