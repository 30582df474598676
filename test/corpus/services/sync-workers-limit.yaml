# Command: limit
# Answer: 212..229
# Because: 27 workers / 118 ms = 229/s.
question: How many requests/s can three Django hosts with 9 sync workers each take before the p99 passes 1 s?
nodes:
  nginx: { model: load-balancer, params: { upstream: django, balance: least-connections } }
  django:
    model: service
    count: 3
    params: { cores: 4, threads: 9, operations: [ compute 15ms, call crm ] }
  crm: { model: service, params: { operations: [ wait exponential(100ms) ] } }
clients:
  users: { target: nginx, arrivals: poisson(100/s) }
expect:
  - p99(users) < 1s
