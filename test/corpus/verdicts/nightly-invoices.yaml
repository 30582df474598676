# Command: run
# Answer: PASS
# Because: 100,000 jobs x 0.5 s / 20 threads = 42 min.
name: Nightly invoices
question: Are 100,000 invoices done within an hour each night, without hurting the API that shares the database?
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker:
    model: service
    count: 4
    params: { cores: 2, threads: 5, operations: [ call db.read, compute 80ms, wait 400ms, call db.write ] }
  api:
    model: service
    count: 2
    params: { cores: 2, operations: [ compute 5ms, call db.read ] }
  db: { model: postgres, params: { cores: 4, service: { read: 5ms, write: 10ms } } }
clients:
  cron: { target: jobs, arrivals: "every(24h, batch=100000)" }
  users: { target: api, arrivals: poisson(20/s) }
expect:
  - lag(jobs) < 1h
  - p99(users) < 100ms in every 5min
