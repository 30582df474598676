# Command: limit
# Answer: 5.6..6.2
# Because: Erlang B: 20 channels block 1 % at 12.03 erlangs, and 12.03 / 2 s = 6.0/s.
question: How many one-time codes per second can 20 SMS channels send if at most 1 % may be rejected?
nodes:
  sms: { model: service, params: { threads: 20, queueLimit: 0, operations: [ "wait uniform(1s, 3s)" ] } }
clients:
  logins: { target: sms, arrivals: poisson(4/s), timeout: 10s }
expect:
  - error-rate(logins) < 1%
