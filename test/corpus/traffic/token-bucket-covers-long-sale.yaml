# Command: run
# Answer: PASS
# Because: The sale takes (30 - 20)/s x 20 min = 12,000 tokens from a bucket of 20,000. The 18/s afterwards is below the refill of 20/s, so nothing is refused.
question: Does the burst allowance cover a sale of 20 minutes?
nodes:
  edge:
    model: gateway
    params: { upstream: api, limit: 20, period: 1s, burst: 20000 }
  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 20ms ] } }
clients:
  shop: { target: edge, arrivals: "spike(18/s, 30/s, at=2min, for=20min)" }
expect:
  - error-rate(shop) < 0.1%
