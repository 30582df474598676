# Command: run
# Answer: FAIL
# Because: three sequential round trips of at least 80 ms = 240 ms (480 if one-way) > 200 ms
duration: 60s
regions: { eu: { zones: 1 }, us: { zones: 1, rtt: { eu: 80ms } } }
nodes:
  api: { model: service, placement: eu, params: { operations: [ call db.read, call db.read, call db.write ] } }
  db: { model: postgres, placement: us }
clients:
  users: { target: api, placement: eu, arrivals: poisson(20/s) }
expect:
  - p50(users) < 200ms
