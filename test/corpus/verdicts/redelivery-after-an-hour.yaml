# Command: run
# Answer: FAIL
# Because: 40 % of the attempts fail and return after an hour, so the load of 60 % rises to 84 % and then towards 100 %.
nodes:
  jobs: { model: queue, params: { consumers: worker, backoff: 1h } }
  worker: { model: service, count: 2, params: { cores: 4, threads: 16, operations: [ compute 240ms, fail 40% ] } }
clients: { users: { target: jobs, arrivals: poisson(20/s) } }
expect: [ utilisation(worker) < 80% ]
