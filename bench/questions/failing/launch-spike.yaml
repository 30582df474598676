question: Does the autoscaler follow a launch that triples the load?
nodes:
  api:
    model: service
    count: 4
    lifecycle: { start: 45s }
    params: { cores: 2, threads: 32, queueLimit: 100, operations: [ compute exponential(20ms) ] }
  hpa: { model: scaling/autoscaler, params: { like: kubernetes, group: api, min: 4, max: 30, target: 60% } }
clients:
  users: { target: api, arrivals: "profile(0s 200/s, 2min 200/s, 150s 600/s)", timeout: 5s }
expect:
  - p99(users) < 500ms
  - availability(users) > 99.9%
