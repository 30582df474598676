# Command: size --vary nodes.api.params.threads=8..200
# Answer: 33..36
# Because: 200/s x 155 ms = 31 busy threads on each node.
question: How many threads per checkout node for a slow tax API?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 4, params: { cores: 2, threads: 100, operations: [ compute 2ms, call tax ] }, calls: { tax: { timeout: 3s } } }
  tax: { model: service, params: { operations: [ "wait lognormal(p50=120ms, p99=600ms)" ] } }
clients:
  users: { target: lb, arrivals: poisson(800/s), timeout: 5s }
expect:
  - p99(users) < 700ms
