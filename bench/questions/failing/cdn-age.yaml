question: Is a changed page visible within a minute behind two tiers of nginx?
nodes:
  edge: { model: caching/http-proxy, count: 6, params: { like: nginx, upstream: shield } }
  shield: { model: caching/http-proxy, params: { like: nginx, upstream: origin } }
  origin: { model: caching/http-origin, params: { headers: [ max-age=45 ], service: 80ms } }
network: { latency: 5ms }
clients:
  users: { target: edge, balance: random, arrivals: poisson(300/s), keys: "zipf(2000, 0.9)" }
expect:
  - max(edge.age) < 1min
