# Command: run
# Answer: FAIL
# Because: Half of the attempts fail and return after 15 min, so the load rises from 60 % to 90 % and then to 105 %.
nodes:
  jobs: { model: queue, params: { consumers: worker, like: sqs, visibilityTimeout: 15min } }
  worker: { model: service, count: 2, params: { cores: 4, threads: 16, operations: [ compute 48ms, fail 50% ] } }
clients: { users: { target: jobs, arrivals: poisson(100/s) } }
expect: [ p99(jobs.wait) < 1s ]
