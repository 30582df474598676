# Command: run
# Answer: PASS
# Because: 20/s x 300 ms = 6 busy workers of 10; the backlog stays under about 20.
question: Do 10 workers keep up with the email queue?
duration: 2m
nodes:
  api:
    model: service
    params:
      operations:
        signup: [ compute 2ms, publish emails ]
  emails: { model: messaging/queue, params: { consumers: mailer } }
  mailer:
    model: service
    count: 10
    params: { operations: [ wait 300ms ] }
clients:
  users: { target: api, operations: { signup: 100% }, arrivals: poisson(20/s) }
expect:
  - max(emails.length) < 100
  - p99(users) < 100ms
