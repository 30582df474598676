# Command: run
# Answer: FAIL
# Because: Every 400 s, a request blocks one of four single cores for 3 s, which delays over 6 % of a window.
nodes:
  api: { model: service, count: 4, params: { cores: 1, operations: [ compute 0.4ms, by chance: { 0.00005%: [ compute 3s ] } ] } }
clients: { users: { target: api, arrivals: poisson(5000/s) } }
expect: [ p99(users) < 200ms in every 10s ]
