# Command: run
# Answer: FAIL
# Because: A nightly job holds the only core for 40 min, which is 2.8 % of the day. So 2.8 % of the requests wait for minutes or time out, and the p99 is far above 1 s.
question: Can a nightly report share the single core of an internal tool?
nodes:
  app:
    model: service
    params:
      cores: 1
      schedule: { report: 24h }
      operations: { view: [ compute 100ms ], report: [ compute 40min ] }
clients:
  users: { target: app, arrivals: poisson(6/min), operations: { view: 100% } }
expect:
  - p99(users) < 1s
