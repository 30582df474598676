# Command: run --no-advice
# Answer: FAIL
# Because: 6/h with 10min idle expiry: exp(-1) = 37% cold starts of 2 s.
nodes:
  fn: { model: scaling/function, params: { upstream: inst, idleTimeout: 10min } }
  inst: { model: service, lifecycle: { start: 2s }, params: { operations: [ compute 50ms ] } }
clients:
  hooks: { target: fn, arrivals: poisson(6/h), timeout: 10s }
expect: [ p95(hooks) < 1s ]
