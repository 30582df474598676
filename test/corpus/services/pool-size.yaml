# Command: size --vary nodes.api.calls.crm.limit=2..30
# Answer: 12
# Because: 50/s x 200 ms = 10 erlangs. M/D/11: wait p95 about 290 ms; M/D/12: about 130 ms. The budget for waiting is 198 ms.
nodes:
  api:
    model: service
    params: { cores: 2, operations: [ compute 2ms, call crm ] }
    calls: { crm: { limit: pool(5) } }
  crm: { model: service, params: { operations: [ wait 200ms ] } }
clients:
  users: { target: api, arrivals: poisson(50/s) }
expect:
  - p95(users) < 400ms
