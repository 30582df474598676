# Command: run
# Answer: FAIL
# Because: Three remaining workers do 3/s against 3.3/s, so the backlog grows by 0.3/s for good. It is only about 20 at 30 min, but passes 300 some 17 min later.
question: Can the mailers lose one of four nodes for good?
duration: 30min
nodes:
  emails: { model: queue, params: { consumers: mailer } }
  mailer: { model: service, count: 4, params: { threads: 1, operations: [ wait 1s ] } }
clients:
  app: { target: emails, arrivals: poisson(3.3/s) }
faults:
  - { at: 29min, crash: mailer/2 }
expect:
  - backlog(emails) < 300
