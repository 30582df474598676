# Command: run --no-advice
# Answer: FAIL
# Because: 10.3/s in, 10/s out; the 2000 slots are full after 111 min, then 3% are rejected.
nodes:
  jobs: { model: queue, params: { consumers: worker, queueLimit: 2000 } }
  worker: { model: service, count: 2, params: { threads: 1, operations: [ wait constant(200ms) ] } }
clients:
  app: { target: jobs, arrivals: poisson(10.3/s) }
expect: [ availability(app) > 99.9% ]
