# Command: run
# Answer: FAIL
# Because: three sequential transatlantic round trips of about 80 ms = 240 ms
duration: 1min
network: { latency: { eu-us: 40ms } }
nodes:
  api: { model: service, region: eu, params: { operations: [ call db.read, call db.read, call db.write ] } }
  db: { model: postgres, region: us }
clients:
  users: { target: api, region: eu, arrivals: poisson(20/s) }
expect:
  - p50(users) < 150ms
