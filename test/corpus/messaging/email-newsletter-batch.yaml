# Command: run
# Answer: PASS
# Because: 40 threads / 200 ms = 200/s, so 20,000 mails drain in 100 s; later receipts wait no longer than that.
question: Is every mail sent within three minutes when a campaign is queued every ten minutes?
nodes:
  outbox: { model: queue, params: { consumers: mailer } }
  mailer: { model: service, count: 4, params: { threads: 10, operations: [ wait 200ms ] } }
clients:
  receipts: { target: outbox, arrivals: poisson(10/s) }
  campaign: { target: outbox, arrivals: "every(10min, batch=20000)", timeout: 1min }
expect:
  - lag(outbox) < 3min
