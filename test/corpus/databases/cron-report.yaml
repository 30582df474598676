# Command: run
# Answer: FAIL
# Because: Each minute 200 queries x 200 ms fill 4 cores for 10 s or more, so a sixth of user requests wait for seconds.
question: Does the reporting cron job hurt users on the shared database?
duration: 4m
operations: { report: read }
nodes:
  db:
    model: database
    params:
      cores: 4
      service: { read: 5ms, report: 200ms, other: 5ms }
clients:
  users: { target: db, arrivals: poisson(50/s), operations: { read: 100% } }
  cron: { target: db, arrivals: "constant(1/min, batch=200)", operations: { report: 100% } }
expect:
  - p99(users) < 100ms
