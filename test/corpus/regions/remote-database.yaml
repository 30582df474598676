# Command: run
# Answer: FAIL
# Because: three sequential transatlantic round trips of about 80 ms = 240 ms
duration: 1min
regions: { eu: {}, us: { rtt: { eu: 80ms } } }
nodes:
  api: { model: service, placement: eu, params: { operations: [ call db.read, call db.read, call db.write ] } }
  db: { model: postgres, placement: us }
clients:
  users: { target: api, placement: eu, arrivals: poisson(20/s) }
expect:
  - p50(users) < 150ms
