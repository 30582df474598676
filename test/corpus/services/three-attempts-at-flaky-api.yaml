# Command: run
# Answer: PASS
# Because: 0.04^3 = 0.0064 % fail, and the p99 is about 243 ms.
question: The tax API fails 4 % of its calls. Do three attempts give us 99.95 % and a p99 below 400 ms?
nodes:
  billing:
    model: service
    count: 2
    params: { cores: 2, threads: 100, operations: [ compute 3ms, call tax ] }
    calls:
      tax: { timeout: 1s, attempts: 3, backoff: constant(100ms) }
  tax: { model: service, params: { operations: [ "wait uniform(40ms, 80ms)", fail 4% ] } }
clients:
  users: { target: billing, arrivals: poisson(150/s) }
expect:
  - availability(users) > 99.95%
  - p99(users) < 400ms
