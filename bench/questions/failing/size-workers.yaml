question: How many workers clear the backlog of an outage within five minutes?
nodes:
  jobs: { model: messaging/queue, params: { consumers: workers, prefetch: 4 } }
  workers: { model: service, count: 6, params: { threads: 4, operations: [ "wait lognormal(p50=100ms, p99=500ms)" ] } }
clients:
  shop: { target: jobs, arrivals: poisson(170/s), operations: { publish: 100% } }
faults:
  - { at: 30s, for: 2min, crash: workers }
expect:
  - lag(workers) < 10s within 5min
