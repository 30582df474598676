question: Can we release at the peak with two pods unavailable?
nodes:
  api:
    model: service
    count: 8
    lifecycle: { start: 20s }
    params: { cores: 2, threads: 32, queueLimit: 50, operations: [ compute exponential(25ms) ] }
    versions: { v2: {} }
  deploy: { model: releases/rollout, params: { group: api, version: v2, at: 30s, maxSurge: 0, maxUnavailable: 2 } }
clients:
  users: { target: api, arrivals: poisson(500/s), timeout: 5s }
expect:
  - p99(users) < 400ms
  - availability(users) > 99.9%
