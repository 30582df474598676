# Command: size --vary nodes.mailer.count=1..20
# Answer: 10
# Because: 120/s x 302 ms = 36.2 threads, and nine nodes have 36.
question: How many mailers keep the lag below 5 s?
nodes:
  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 2ms, publish emails ] } }
  emails: { model: queue, params: { consumers: mailer } }
  mailer:
    model: service
    count: 4
    params: { threads: 4, operations: [ wait 300ms ] }
clients:
  users: { target: api, arrivals: poisson(120/s) }
expect:
  - lag(emails) < 5s
