# Command: run
# Answer: PASS
# Because: the timeout caps ads at 150 ms; plus 5 + 4 ms gives about 160 ms without errors
duration: 1min
nodes:
  page:
    model: service
    params: { operations: [ compute 5ms, call db.read, call ads ] }
    calls: { ads: { timeout: 150ms, fallback: value(null) } }
  ads: { model: service, params: { operations: [ wait 50ms ] } }
  db: { model: postgres, params: { service: 4ms } }
clients:
  users: { target: page, arrivals: poisson(60/s) }
faults:
  - { at: 20s, for: 20s, slow: ads, by: 40 }
expect:
  - p99(users) < 220ms
  - error-rate(users) < 0.5%
