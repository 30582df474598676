# Command: run
# Answer: PASS
# Because: The burst is 200/s x 30 s = 6,000 jobs, and capacity is 10 / 2 s = 5/s, so the last waits about 1,170 s = 19.5 min, against 27 min. The base load of 1/s then lets the queue empty.
question: Is a one-off import of 6,000 images done in 27 minutes?
nodes:
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 5, params: { threads: 2, operations: [ wait 2s ] } }
clients:
  app: { target: jobs, arrivals: "spike(1/s, 200/s, at=2min, for=30s)" }
expect:
  - lag(jobs) < 27min
