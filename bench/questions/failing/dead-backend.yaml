question: Do we stay at three nines while one of five servers hangs?
nodes:
  lb: { model: load-balancer, params: { upstream: api, balance: round-robin, timeout: 5s } }
  api: { model: service, count: 5, params: { cores: 4, operations: [ compute 4ms, "wait lognormal(p50=30ms, p99=150ms)" ] } }
clients:
  users: { target: lb, arrivals: poisson(1500/s), operations: { read: 100% }, timeout: 10s }
faults:
  - { at: 20s, for: 1min, pause: api/2 }
expect:
  - availability(users) > 99.9%
