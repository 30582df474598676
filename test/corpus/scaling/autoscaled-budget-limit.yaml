# Command: limit
# Answer: 47..58
# Because: half miss the CDN, 100 ms each, target 50 %: a node per 10/s of users. $550 pays for five $100 nodes: 50/s, up to 55/s with tolerance. The budget is the limit, not any resource.
nodes:
  cdn: { model: caching/http-proxy, params: { upstream: api, hitRatio: 50% } }
  api: { model: service, count: 2, lifecycle: { start: 5s }, params: { cores: 1, operations: [ compute 100ms ] }, price: { node: $100/month } }
  hpa: { model: autoscaler, params: { group: api, min: 2, max: 20, target: 50%, window: 1min, scaleDownWindow: 30s } }
clients:
  users: { target: cdn, arrivals: poisson(20/s), operations: { get: 100% } }
expect:
  - cost < $550/month
  - p99(users) < 1s
