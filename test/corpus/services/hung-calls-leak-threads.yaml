# Command: run
# Answer: FAIL
# Because: 20/s x 0.02% = 0.004/s hang for 24h; all 50 threads are gone after 12500s (3.5h).
nodes:
  api: { model: service, params: { cores: 2, threads: 50, operations: [ compute 5ms, by chance: { 0.02%: [ wait 24h ] } ] } }
clients:
  users: { target: api, arrivals: poisson(20/s), timeout: 2s }
expect:
  - availability(users) > 99.5%
