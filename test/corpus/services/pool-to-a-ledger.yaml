# Command: limit
# Answer: 2000..2143
# Because: 30 connections / (12 ms + 2 ms of network) = 2,143/s.
# Corrected: The first answer, 2,150 to 2,400, assumed a round trip of 0.5 ms. The default is 2 ms.
question: How much load with a pool of 10 per node to the ledger?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 3, params: { cores: 8, threads: 40, operations: [ compute 1ms, call ledger ] }, calls: { ledger: { limit: pool(10) } } }
  ledger: { model: service, count: 2, params: { cores: 8, operations: [ compute 1ms, wait exponential(11ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(1200/s) }
expect:
  - p99(users) < 150ms
