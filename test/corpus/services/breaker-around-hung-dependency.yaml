# Command: run
# Answer: PASS
# Because: At most 68 of 100 threads wait for the timeout of 200 ms, and the fallback answers.
question: If recommendations hang for a minute, do the timeout, breaker and fallback keep the home page up?
nodes:
  lb: { model: load-balancer, params: { upstream: home } }
  home:
    model: service
    count: 6
    params: { cores: 4, threads: 100, operations: [ compute 4ms, call recs ] }
    calls:
      recs: { timeout: 200ms, breaker: "failures(5, open=10s)", fallback: value(null) }
  recs: { model: service, count: 1, params: { operations: [ wait exponential(20ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(2000/s) }
faults:
  - { at: 30s, for: 1min, pause: recs }
expect:
  - availability(users) > 99.9% in every 10s
  - p99(users) < 300ms in every 10s
