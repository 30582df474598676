# Command: run
# Answer: PASS
# Because: the fallback covers the outage, and the timeout caps latency at 305 ms; 80/s x 0.3 s = 24 of 100 threads. Breaker cuts calls to about 1/s.
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api:
    model: service
    count: 2
    params: { cores: 2, threads: 50, operations: [ compute 5ms, call flags ] }
    calls:
      flags: { timeout: 300ms, breaker: "failures(5, open=10s)", fallback: value(null) }
  flags: { model: service, params: { operations: [ wait exponential(30ms) ] } }
clients:
  users: { target: lb, arrivals: poisson(80/s) }
faults:
  - { at: 20s, for: 45s, partition: isolate(flags) }
expect:
  - availability(users) > 99.9%
  - p99(users) < 400ms in every 10s
  - rate(api -> flags) < 10/s during faults
