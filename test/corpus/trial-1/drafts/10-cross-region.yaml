# Command: run
# Answer: FAIL
# Because: three sequential round trips of at least 80 ms = 240 ms (480 if one-way) > 200 ms
duration: 60s
network: { latency: { eu-us: 80ms } }
nodes:
  api: { model: service, region: eu, params: { operations: [ call db.read, call db.read, call db.write ] } }
  db: { model: postgres, region: us }
clients:
  users: { target: api, region: eu, arrivals: poisson(20/s) }
expect:
  - median(users) < 200ms
