# Command: run
# Answer: FAIL
# Because: For 15 of 300 s, which is 5 % of a window, calls take 1.5 s.
question: Does a fallback with a timeout of 5 s protect the p99?
nodes:
  api:
    model: service
    count: 2
    params: { cores: 2, threads: 30, operations: [ compute 3ms, call recs ] }
    calls: { recs: { timeout: 5s, fallback: value(null) } }
  recs: { model: service, params: { operations: [ wait 30ms ] } }
clients:
  users: { target: api, arrivals: poisson(100/s) }
faults:
  - { at: 4min, for: 15s, slow: recs, by: 50 }
expect:
  - p99(users) < 400ms in every 5min
