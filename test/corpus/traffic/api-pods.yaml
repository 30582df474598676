# Command: size --vary nodes.api.count=1..8
# Answer: 4
# Because: 260/s x 25 ms = 6.5 cores; 3 pods have 6 (overloaded), 4 have 8 (81 % busy).
question: How many 2-core pods does the pricing API need?
duration: 60s
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 2
    params:
      cores: 2
      operations:
        quote: [ compute 25ms ]
clients:
  users: { target: lb, operations: { quote: 100% }, arrivals: poisson(260/s) }
expect:
  - p99(users) < 300ms
