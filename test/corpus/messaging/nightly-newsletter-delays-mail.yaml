# Command: run
# Answer: FAIL
# Because: The nightly 12,000 mails at 8/s take 25 min, against a bound of 15 min, although the mean load is only 4 %.
question: Is every mail sent within 15 minutes, also during the nightly newsletter?
nodes:
  mails: { model: queue, params: { consumers: mailer } }
  mailer: { model: service, count: 4, params: { threads: 2, operations: [ wait 1s ] } }
clients:
  signups: { target: mails, arrivals: poisson(10/min) }
  newsletter:
    target: mails
    arrivals: "every(24h, batch=12000)"
    timeout: 5min
expect:
  - lag(mails) < 15min
