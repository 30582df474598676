# Command: limit
# Answer: 66..72
# Because: M/M/1: exp(-(100 - rate) * 0.1s) = 5% at 70/s.
nodes:
  api:
    model: service
    params: { operations: [ parallel: [ call every vectors, call keywords ], wait 5ms ] }
    calls:
      vectors: { timeout: 100ms, fallback: value(null) }
      keywords: { timeout: 50ms, fallback: value(null) }
  vectors: { model: service, count: 1, params: { cores: 1, operations: [ compute exponential(10ms) ] } }
  keywords: { model: service, params: { operations: [ wait exponential(5ms) ] } }
clients:
  users: { target: api, arrivals: poisson(30/s) }
expect:
  - degraded(users) < 5%
  - p99(users) < 120ms
