# Command: run
# Answer: PASS
# Because: 0.1^3 = 0.1 % errors, 1.11 attempts; p95 = 80+100+80+2 = 262 ms.
nodes:
  api:
    model: service
    count: 2
    params: { operations: [ compute 2ms, call geo ] }
    calls:
      geo: { timeout: 500ms, attempts: 3, backoff: constant(100ms) }
  geo: { model: service, params: { operations: [ wait 80ms, fail 10% ] } }
clients:
  users: { target: api, arrivals: poisson(60/s) }
expect:
  - availability(users) > 99.7%
  - p95(users) < 320ms
  - attempts(api -> geo) < 1.2
