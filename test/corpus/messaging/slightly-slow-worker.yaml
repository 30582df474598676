# Command: run
# Answer: FAIL
# Because: 0.2/s x 5.5 s is a load of 110 %.
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, params: { threads: 1, operations: [ wait 5.5s ] } }
clients: { users: { target: jobs, arrivals: poisson(0.2/s) } }
expect: [ lag(jobs) < 1h ]
