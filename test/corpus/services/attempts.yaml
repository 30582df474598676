# Command: size --vary clients.hooks.attempts=1..8
# Answer: 4
# Because: 0.3^3 = 2.7 %, 0.3^4 = 0.81 % against 1.5 %
duration: 3min
nodes:
  partner: { model: service, params: { operations: [ wait 100ms, fail 30% ] } }
clients:
  hooks: { target: partner, arrivals: poisson(30/s), attempts: 2, backoff: exponential(200ms) }
expect:
  - error-rate(hooks) < 1.5%
