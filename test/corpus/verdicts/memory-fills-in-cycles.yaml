# Command: run --no-advice
# Answer: FAIL
# Because: 3Ki x 5/s uses the 312Mi headroom in 5.9 h, and again after each restart; the only pod is then down for 30 s.
nodes:
  api:
    model: service
    resources: { limits: { memory: 512Mi } }
    runtime: { memory: { base: 200Mi, leak: 3Ki/request } }
    lifecycle: { start: 30s }
    params: { cores: 2, operations: [ compute 10ms ] }
clients:
  users: { target: api, arrivals: poisson(5/s) }
expect: [ availability(users) > 99% in every 1min ]
