# Command: run
# Answer: FAIL
# Because: A separate simulation fills the queue after 10.5 h at 7/s, and after 18 days at 6/s. Every request then times out, and the retries keep it full.
nodes:
  s: { model: service, params: { threads: 1, queueLimit: 100, operations: [ wait exponential(100ms) ] } }
clients: { c: { target: s, arrivals: poisson(6.5/s), timeout: 3s, attempts: 5 } }
expect: [ availability(c) > 99% ]
