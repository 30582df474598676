# Command: run --no-advice
# Answer: PASS
# Because: 2 min down x 10/s = 1200 waiting, lag 120 s; drains at 2.5/s in 8 min.
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { threads: 5, operations: [ wait 400ms ] } }
clients:
  app: { target: jobs, arrivals: poisson(10/s) }
faults: [ { crash: worker, for: 2min } ]
expect: [ lag(jobs) < 3min, backlog(jobs) < 1500 ]
