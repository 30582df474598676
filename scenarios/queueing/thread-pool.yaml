# yaml-language-server: $schema=../foretell.schema.json
#
# How many threads keep the cores busy? Goetz et al., Java Concurrency in Practice (2006), §8.2: cores x utilisation x
# (1 + wait / compute). With 8 cores, 2 ms of computing and 18 ms of waiting, this gives 80 threads for full
# utilisation, and 60 for the 75 % that 3,000 requests per second need. With fewer threads requests are rejected while
# cores are idle. Sixty busy threads serve slightly less than the formula says, 2,968 per second, because they sometimes
# wait for a core:
#
#     foretell theory M/M/c//N --customers 60 --think 18ms --service 2ms --servers 8
#     foretell sweep scenarios/queueing/thread-pool.yaml
name: How many threads
question: How many threads does a service need if its requests mostly wait?
duration: 60s
warmUp: 5s
runs: 5
nodes:
  pool:
    model: service
    params: { threads: 72, queueLimit: 300, cores: 8, operations: [ compute exponential(2ms), wait exponential(18ms) ] }
network:
  latency: 0ms
clients:
  users: { target: pool, arrivals: poisson(3000/s), operations: { request: 100% }, history: false }
sweep:
  nodes.pool.params.threads: 30, 40, 50, 55, 60..80:6, 90, 100, 120
# Cores are never the limit, for any number of threads.
expect:
  - utilisation(pool.cores) < 78%
report: [ latency-against-load, latency-percentiles, dashboard ]
