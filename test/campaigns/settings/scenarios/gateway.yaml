# A gateway that rejects requests, and whose limiter store stops.
duration: 3s
nodes:
  it: { model: traffic/gateway, params: { upstream: api, algorithm: sliding-log, limit: 5, period: 500ms, countRefused: false, refuseAs: throttled, retryAfterHeader: exact, limiterStore: counters, onStoreFailure: open } }
  counters: { model: traffic/limiter-store }
  api: { model: service }
clients:
  app: { target: it, arrivals: poisson(20/s), operations: { read: 100% }, attempts: 2, like: got@16 }
faults:
  - { at: 2s, for: 500ms, crash: counters }
