# Command: run
# Answer: FAIL
# Because: 40s > 30s: twice each, 1.85/s
duration: 200s
nodes:
  q: { model: queue, params: { consumers: api, prefetch: 1000, visibilityTimeout: 30s } }
  api: { model: service, params: { operations: [ call b, wait 40s ] } }
  b: { model: service, params: { operations: [ wait 10ms ] } }
clients:
  users: { target: q, arrivals: constant(1/s) }
expect:
  - request-rate(b) < 1.3/s
