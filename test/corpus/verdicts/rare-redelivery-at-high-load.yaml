# Command: run
# Answer: PASS
# Because: One attempt in 200 fails, so redeliveries raise the load only from 60 % to 60.3 %.
nodes:
  jobs: { model: queue, params: { consumers: worker, backoff: 1h } }
  worker: { model: service, count: 2, params: { cores: 4, threads: 16, operations: [ compute 1.6ms, fail 0.5% ] } }
clients: { users: { target: jobs, arrivals: poisson(3000/s) } }
expect: [ utilisation(worker) < 80% ]
