# Command: size --vary nodes.cdn.params.ttl=1s..120s
# Answer: 14000..16500
# Because: 2 edges x 100 keys, each pair 0.25/s. Fetches = 200/(ttl + 4.2 s). A fetch costs 0.2e-6 + 0.2 s x 0.0000167 = $3.54e-6, $9.30/month per 1/s. $100 allows 10.75/s: ttl = 14.4 s.
# Corrected: the answer was written in seconds, and is now in milliseconds.
nodes:
  cdn: { model: caching/http-proxy, count: 2, params: { upstream: fn, ttl: 5s } }
  fn: { model: scaling/function, params: { upstream: render } }
  render: { model: service, count: 0, lifecycle: { start: 300ms }, params: { operations: [ compute 200ms ] }, price: { request: $0.20/million, execution: $0.0000167/s } }
clients:
  users: { target: cdn, arrivals: poisson(50/s), operations: { get: 100% }, keys: uniform(100) }
expect:
  - cost < $100/month
