question: Which minimum of the autoscaler carries the morning rush?
nodes:
  api:
    model: service
    count: 3
    lifecycle: { start: 30s }
    params: { cores: 2, threads: 32, queueLimit: 100, operations: [ compute exponential(25ms) ] }
  hpa: { model: scaling/autoscaler, params: { like: kubernetes, group: api, min: 3, max: 30, target: 65% } }
clients:
  users: { target: api, arrivals: "profile(0s 100/s, 2min 100/s, 3min 500/s)", timeout: 5s }
expect:
  - p99(users) < 500ms
