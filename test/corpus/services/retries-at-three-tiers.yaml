# Command: run --no-advice
# Answer: FAIL
# Because: Up to 27 attempts that each fail with 0.9 are 9.42 calls for each request.
question: App, BFF and orders each make 3 attempts. If inventory fails 90 % of its calls, does its load stay below 3 times the normal?
nodes:
  bff:
    model: service
    count: 3
    params: { cores: 4, operations: [ compute 1ms, call orders ] }
    calls: { orders: { timeout: 2s, attempts: 3, backoff: constant(20ms) } }
  orders:
    model: service
    count: 3
    params: { cores: 4, operations: [ compute 1ms, call inventory ] }
    calls: { inventory: { timeout: 500ms, attempts: 3, backoff: constant(20ms) } }
  inventory: { model: service, count: 4, params: { cores: 4, operations: [ compute 1ms ] } }
clients:
  app: { target: bff, arrivals: poisson(500/s), timeout: 5s, attempts: 3, backoff: constant(100ms) }
faults:
  - { at: 1min, for: 1min, fail: inventory, share: 90% }
expect:
  - request-rate(inventory) < 1500/s in every 10s
