# Command: run
# Answer: PASS
# Because: 8 threads / 0.3s = 26.7/s; 2000 mails drain in 75s (81s with the 2/s of others) < 2min.
nodes:
  api: { model: service, params: { operations: [ compute 3ms, publish emails ] } }
  emails: { model: queue, params: { consumers: mailer } }
  mailer: { model: service, count: 4, params: { threads: 2, operations: [ wait constant(300ms) ] } }
clients:
  users: { target: api, arrivals: poisson(2/s) }
  cron: { target: emails, arrivals: "every(1h, batch=2000)" }
expect:
  - lag(emails) < 2min
  - p99(users) < 100ms
