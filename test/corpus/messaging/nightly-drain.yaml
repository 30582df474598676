# Command: run --no-advice
# Answer: PASS
# Because: 3000 mails / (8 / 0.3s) = 113 s < 5 min, once a day.
nodes:
  mail: { model: queue, params: { consumers: mailer } }
  mailer: { model: service, count: 4, params: { threads: 2, operations: [ wait 300ms ] } }
clients:
  cron: { target: mail, arrivals: "every(24h, batch=3000)" }
expect: [ lag(mail) < 5min ]
