# Command: limit
# Answer: 490..540
# Because: With round robin, the tail at each node decays at about 1.2 x (200/s - its load), and reaches 150 ms at 173/s.
question: How many requests a second can three nodes with two cores take?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 3
    params: { cores: 2, operations: [ compute exponential(10ms) ] }
clients:
  users: { target: lb, arrivals: poisson(200/s) }
expect:
  - p99(users) < 150ms
