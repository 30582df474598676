# Command: size --vary nodes.api.calls.kyc.timeout=100ms..2s
# Answer: 440..520
# Because: two attempts fail with exp(-2T/200ms) < 1 %, so T > 461 ms.
nodes:
  api:
    model: service
    params: { operations: [ compute 2ms, call kyc ] }
    calls: { kyc: { timeout: 1s, attempts: 2 } }
  kyc: { model: service, params: { operations: [ wait exponential(200ms) ] } }
clients:
  users: { target: api, arrivals: poisson(50/s) }
expect:
  - error-rate(users) < 1%
