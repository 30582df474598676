# Command: run
# Answer: FAIL
# Because: a hung optional call holds 300/s x 3s = 900 threads of 128; free fix: a timeout of 100 to 250ms (at most 80 threads)
name: Optional recommendations hang
nodes:
  web:
    model: service
    count: 2
    params: { cores: 4, threads: 64, operations: [ compute 4ms, call recs ] }
    calls: { recs: { timeout: 3s, fallback: value(null) } }
  recs: { model: service, count: 2, params: { cores: 4, operations: [ compute exponential(10ms) ] } }
clients:
  users: { target: web, arrivals: poisson(300/s), timeout: 5s }
faults:
  - { at: 20s, for: 20s, pause: recs }
expect:
  - p99(users) < 300ms in every 10s
  - availability(users) > 99.9%
