# Command: run
# Answer: PASS
# Because: Five nodes carry 12 of 20 cores. Until ejection, (1/6)^3 = 0.5 % fail for about 10 s: under 0.1 % of the run.
question: Do chat messages still get through when one of six servers dies?
nodes:
  lb: { model: load-balancer, params: { upstream: chat } }
  chat: { model: service, count: 6, params: { cores: 4, operations: { send: [ compute 4ms, wait 5ms ] } } }
clients:
  phones: { target: lb, arrivals: poisson(3000/s), timeout: 500ms, attempts: 3, backoff: constant(100ms) }
faults:
  - { at: 30s, for: 1min, crash: chat/2 }
expect:
  - availability(phones) > 99.5%
  - p95(phones) < 100ms
