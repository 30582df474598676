# Command: size --vary nodes.api.count=2..16
# Answer: 7
# Because: 2200/s x 8 ms = 17.6 cores: 73 % of six four-core nodes, and 63 % of seven.
question: How many API nodes keep the CPU below 70 % at the evening rush?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 4, params: { cores: 4, operations: { quote: [ compute exponential(8ms), call maps ] } } }
  maps: { model: service, params: { operations: [ "wait lognormal(p50=30ms, p99=120ms)" ] } }
clients:
  riders: { target: lb, arrivals: poisson(2200/s) }
expect:
  - utilisation(api.cores) < 70%
  - p99(riders) < 300ms
