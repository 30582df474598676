# Command: run
# Answer: PASS
# Because: timeout of 100 ms and fallback: at most about 110 ms, no errors
duration: 60s
nodes:
  home:
    model: service
    params: { operations: [ compute 4ms, call recs ] }
    calls: { recs: { timeout: 100ms, fallback: value(null) } }
  recs: { model: service, params: { operations: [ wait 30ms ] } }
clients:
  users: { target: home, arrivals: poisson(80/s) }
faults:
  - { at: 20s, for: 20s, crash: recs }
expect:
  - availability(users) >= 99.9%
  - p99(users) < 150ms
