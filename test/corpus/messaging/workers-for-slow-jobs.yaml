# Command: size --vary nodes.worker.count=1..20
# Answer: 11
# Because: 0.5/s x 20.8 s = 10.4 busy workers.
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 4, params: { threads: 1, operations: [ wait 20.8s ] } }
clients: { users: { target: jobs, arrivals: poisson(0.5/s) } }
expect: [ lag(jobs) < 1h ]
