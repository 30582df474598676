# Command: limit
# Answer: 730..806
# Because: 20% failures with 3 attempts make 1.24 attempts; 8/8ms / 1.24 = 806/s; retries after timeouts can collapse it
name: Retries against a flaky backend
nodes:
  api:
    model: service
    count: 2
    params: { cores: 4, operations: [ compute 1ms, call backend ] }
    calls: { backend: { timeout: 300ms, attempts: 3, backoff: constant(20ms) } }
  backend: { model: service, params: { cores: 8, operations: [ compute exponential(8ms), fail 20% ] } }
clients:
  users: { target: api, arrivals: poisson(500/s) }
expect:
  - availability(users) > 99%
