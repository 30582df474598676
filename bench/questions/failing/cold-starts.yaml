question: Do cold starts keep a function from its p99 in a burst?
nodes:
  front: { model: scaling/function, params: { upstream: handler, idleTimeout: 5min } }
  handler: { model: service, count: 0, lifecycle: { start: 1.5s }, params: { operations: [ compute 10ms, "wait lognormal(p50=100ms, p99=400ms)" ] } }
clients:
  users: { target: front, arrivals: "profile(0s 20/s, 1min 20/s, 61s 400/s, 90s 400/s, 91s 20/s)" }
expect:
  - p99(users) < 800ms
