question: How many servers survive the loss of a zone?
regions: { us: { zones: 3 } }
nodes:
  lb: { model: load-balancer, placement: { regional: true }, params: { upstream: api, balance: least-connections, check: connect } }
  api: { model: service, count: 6, params: { cores: 4, operations: [ compute exponential(10ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(2000/s), timeout: 3s }
expect:
  - p99(users) < 100ms
