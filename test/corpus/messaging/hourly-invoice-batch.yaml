# Command: run
# Answer: PASS
# Because: 20,000 x 1.2 s / 40 threads = 600 s.
question: Every hour, cron enqueues 20,000 invoices. Do 5 workers with 8 threads finish them within 15 minutes?
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker:
    model: service
    count: 5
    params:
      cores: 4
      threads: 8
      operations: [ compute 200ms, wait exponential(1s) ]
clients:
  cron: { target: jobs, arrivals: "every(1h, batch=20000)" }
expect:
  - lag(jobs) < 15min
