question: Does the service meet its SLO while a zone is down?
regions: { eu: { zones: 3 } }
nodes:
  lb: { model: load-balancer, placement: { regional: true }, params: { upstream: api, balance: least-connections, check: connect, attempts: 2 } }
  api: { model: service, count: 9, params: { cores: 2, operations: [ compute exponential(12ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(1100/s), operations: { read: 100% }, timeout: 3s }
faults:
  - { at: 20s, for: 1min, crash: zone(eu-a) }
expect:
  - p99(users) < 300ms
