# Command: run
# Answer: FAIL
# Because: After three minutes, 1,400 attempts a second need 6.7 of the 8 cores, which is 84 %.
nodes:
  jobs: { model: queue, params: { consumers: worker, backoff: 3min } }
  worker: { model: service, count: 2, params: { cores: 4, threads: 16, operations: [ compute 4.8ms, fail 40% ] } }
clients: { users: { target: jobs, arrivals: poisson(1000/s) } }
expect: [ utilisation(worker) < 80% ]
