# Command: run
# Answer: FAIL
# Because: 200,000 tokens drain at 150/s in 1,333 s. Then 5 % of the requests are refused.
nodes:
  edge: { model: gateway, params: { upstream: api, limit: 2850, burst: 200000 } }
  api: { model: service, count: 3, params: { cores: 4, operations: [ compute 2ms ] } }
clients: { users: { target: edge, arrivals: poisson(3000/s) } }
expect: [ availability(users) > 99% ]
