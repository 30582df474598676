# Command: run
# Answer: FAIL
# Because: 5,000 mails at 200/s block all threads for 25 s, which is 9 % of the time.
question: Do password-reset mails go out in 10s while the newsletter batch shares the mail service?
nodes:
  mail:
    model: service
    count: 2
    params: { threads: 10, operations: { reset: [ wait exponential(100ms) ], newsletter: [ wait exponential(100ms) ] } }
clients:
  users: { target: mail, arrivals: poisson(20/s), operations: { reset: 100% }, timeout: 60s }
  cron: { target: mail, arrivals: "every(5min, batch=5000)", operations: { newsletter: 100% }, timeout: 5min }
expect:
  - p99(users) < 10s
  - availability(cron) > 99.9%
