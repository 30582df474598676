# Command: run
# Answer: FAIL
# Because: 600 jobs x 2 s / 8 threads = 150 s
duration: 30min
nodes:
  jobs: { model: messaging/queue, params: { consumers: worker } }
  worker: { model: service, count: 2, params: { threads: 4, operations: [ wait 2s, call db.write ] } }
  db: { model: postgres }
clients:
  cron: { target: jobs, arrivals: "every(10min, batch=600)" }
expect:
  - lag(jobs) < 100s
