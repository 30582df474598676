# Command: size --vary nodes.api.calls.geo.timeout=10ms..2s
# Answer: 170..200
# Because: Three attempts fail once in 1,000 if one in ten times out, and the p90 of the work is 173 ms. Above 445 ms, the p99 fails.
question: What is the shortest timeout that keeps the availability?
nodes:
  api:
    model: service
    params: { cores: 4, operations: [ compute 1ms, call geo ] }
    calls: { geo: { timeout: 1s, attempts: 3, backoff: constant(1ms) } }
  geo:
    model: service
    params:
      operations: [ "wait lognormal(p50=20ms, p99=1s)" ]
clients:
  users: { target: api, arrivals: poisson(100/s) }
expect:
  - p99(users) < 500ms
  - availability(users) > 99.9%
