# Command: run
# Answer: PASS
# Because: 8 shards restart for 5s every 6h. Retries cover the last 2s: unavailability 8 x 3 / 21600 = 1.1e-3 against 2.5e-3.
duration: 30d
nodes:
  api:
    model: service
    params: { operations: [ call every shards ] }
    calls: { shards: { attempts: 3, backoff: constant(1s) } }
  shards: { model: service, count: 8, params: { cores: 2, operations: [ compute 2ms ] } }
clients:
  users: { target: api, arrivals: poisson(10/s), timeout: 5s }
faults: [ { crash: shards, mtbf: 6h, mttr: constant(5s) } ]
expect: [ availability(users) > 99.75% ]
