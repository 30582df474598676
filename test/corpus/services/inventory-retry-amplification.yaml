# Command: run
# Answer: FAIL
# Because: At 80 % errors, up to 3 x 3 attempts give (1 - 0.8^9) / 0.2 = 4.3 calls per request: 2160/s against a bound of 1500/s.
question: Do retries in both the app and the API keep a failing inventory service below 1500 requests per second?
nodes:
  api:
    model: service
    count: 4
    params: { cores: 2, operations: { stock: [ compute 2ms, call inventory ] } }
    calls:
      inventory: { timeout: 300ms, attempts: 3, backoff: constant(50ms) }
  inventory: { model: service, count: 4, params: { cores: 4, operations: [ compute 3ms ] } }
clients:
  app: { target: api, arrivals: poisson(500/s), timeout: 2s, attempts: 3, backoff: constant(100ms) }
faults:
  - { at: 30s, for: 1min, fail: inventory, share: 80% }
expect:
  - rate(api -> inventory) < 1500/s during faults
