# Command: run
# Answer: FAIL
# Because: maximum of 12 exponentials of 100 ms: p95 = -100 ln(1 - 0.95^(1/12)) = 546 ms
duration: 2min
nodes:
  quotes: { model: service, params: { operations: [ call every carriers ] } }
  carriers: { model: service, count: 12, params: { operations: [ wait exponential(100ms) ] } }
clients:
  users: { target: quotes, arrivals: poisson(10/s) }
expect:
  - p95(users) < 400ms
