# Command: run
# Answer: FAIL
# Because: 3 x 3 x 3 = 27 calls per request while auth is slow (2 s > 200 ms): 270/s. Remedy: retry at one layer, budget or breaker.
nodes:
  bff:
    model: service
    params: { operations: [ compute 1ms, call api ] }
    calls: { api: { timeout: 1s, attempts: 3, backoff: constant(10ms) } }
  api:
    model: service
    params: { operations: [ compute 1ms, call auth ] }
    calls: { auth: { timeout: 200ms, attempts: 3, backoff: constant(10ms) } }
  auth: { model: service, params: { operations: [ wait 20ms ] } }
clients:
  users: { target: bff, arrivals: poisson(10/s), timeout: 5s, attempts: 3, backoff: constant(10ms) }
faults:
  - { at: 10s, for: 40s, slow: auth, by: 100 }
expect:
  - request-rate(auth) < 100/s in every 10s
