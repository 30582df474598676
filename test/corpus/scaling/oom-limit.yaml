# Command: run
# Answer: PASS
# Because: unlimited, 50/s x 4s = 200 requests > 100; the limit holds 40 + 20 = 60, so no kill; about 350 of 3000 are rejected
question: Does a concurrency limit prevent the out-of-memory kill?
duration: 60s
nodes:
  api: { model: service, resources: { limits: { memory: 400Mi } }, runtime: { memory: { base: 200Mi, perRequest: 2Mi } }, params: { threads: 40, queueLimit: 20, operations: [ call backend ] } }
  backend: { model: service, params: { operations: [ wait 100ms ] } }
clients:
  users: { target: api, arrivals: poisson(50/s), timeout: 10s }
faults:
  - { at: 15s, for: 10s, slow: backend, by: 40 }
expect:
  - restarts(api) < 1
  - availability(users) > 80%
