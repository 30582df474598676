# Command: size --vary nodes.api.calls.vectors.timeout=20ms..200ms
# Answer: 43..46
# Because: 1 - (1 - exp(-T/10ms))^4 = 5% at T = 43.6ms plus a round trip; p99 is about 66ms at most.
nodes:
  api:
    model: service
    params: { operations: [ parallel: [ call every vectors, call keywords ], wait 5ms ] }
    calls:
      vectors: { timeout: 100ms, fallback: value(null) }
      keywords: { timeout: 50ms, fallback: value(null) }
  vectors: { model: service, count: 4, params: { cores: 4, operations: [ compute exponential(10ms) ] } }
  keywords: { model: service, params: { operations: [ wait exponential(5ms) ] } }
clients:
  users: { target: api, arrivals: poisson(30/s) }
expect:
  - degraded(users) < 5%
  - p99(users) < 120ms
