# Command: run --no-advice
# Answer: FAIL
# Because: The visibility timeout is shorter than the job, so jobs are redelivered and worked on repeatedly: a 2.5s job is delivered at 0, 1 and 2s, so 5 jobs/s make 15 writes/s x 80ms / 2 cores = 60% of db instead of 20% (bound 40%).
duration: 60s
nodes:
  jobs: { model: messaging/queue, count: 1, params: { consumers: workers, prefetch: 30, visibilityTimeout: 1s } }
  workers:
    model: service
    count: 3
    params: { cores: 4, threads: 30, operations: [ wait 2500ms, call db.write ] }
  db: { model: database, count: 1, params: { cores: 2, service: 80ms } }
clients:
  users: { target: jobs, arrivals: "poisson(5/s)", operations: { publish: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1 }
expect:
  - utilisation(db.cores) < 40%
