# Command: hunt --runs 60 --no-shrink --no-advice
# Answer: finds no-duplicates
# Because: a message that is not acknowledged is delivered again after 30 s, and the provider forgets its key after 20 s.
duration: 90s
nodes:
  api: { model: service, count: 2, params: { cores: 4, idempotencyKeyTtl: 24h, operations: { pay: [ compute 2ms, publish charges ] } } }
  charges: { model: queue, params: { consumers: worker, visibilityTimeout: 30s, onDisconnect: wait } }
  worker:
    model: service
    count: 3
    params: { threads: 50, operations: [ call provider.charge, wait 10ms ] }
    calls: { provider: { timeout: 2s, attempts: 3, backoff: constant(100ms) } }
  provider: { model: service, params: { idempotencyKeyTtl: 20s, operations: { charge: [ "wait lognormal(p50=80ms, p99=400ms)" ] } } }
clients:
  users: { target: api, arrivals: poisson(300/s), operations: { pay: 100% } }
faults:
  - { at: 30s, for: 10s, crash: worker/1 }
expect:
  - no-duplicates(charges)
