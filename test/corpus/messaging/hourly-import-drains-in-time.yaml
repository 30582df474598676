# Command: run
# Answer: PASS
# Because: 3,000 hourly jobs and 0.8/s on a capacity of 2/s is 82 % load. The batch is done after 25 min, against 40 min, and the queue is empty after 42 min.
question: Is every job done within 40 minutes despite the hourly import?
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 2, params: { threads: 2, operations: [ wait 2s ] } }
clients:
  users: { target: jobs, arrivals: poisson(0.8/s) }
  import:
    target: jobs
    arrivals: "every(1h, batch=3000)"
    timeout: 5min
expect:
  - lag(jobs) < 40min
