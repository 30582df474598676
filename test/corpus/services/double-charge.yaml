# Command: run
# Answer: FAIL
# Because: sigma = ln(10)/2.326 = 0.99; P(>1 s) = 11 %. These are retried without an idempotency key, and charged twice. Remedy: idempotency keys.
nodes:
  api:
    model: service
    params: { operations: { pay: [ compute 3ms, call psp ] } }
    calls: { psp: { timeout: 1s, attempts: 2 } }
  psp: { model: service, params: { operations: [ "wait lognormal(p50=300ms, p99=3s)" ] } }
clients:
  users: { target: api, arrivals: poisson(10/s) }
expect:
  - no-duplicates(psp)
