# Command: run
# Answer: FAIL
# Because: 1 request in 5000 waits 200s: the mean is 20 + 200000/5000 = 60ms > 45ms.
nodes:
  api: { model: service, count: 2, params: { cores: 4, threads: 100, operations: [ compute 2ms, wait 18ms, by chance: { 0.02%: [ wait 200s ] } ] } }
clients:
  users: { target: api, arrivals: poisson(10/s), timeout: 5min }
expect:
  - mean(users) < 45ms
