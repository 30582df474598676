# Question: An SMS provider fails 10 % of calls. Do three attempts give 99.5 % success, within its quota of 25 calls/s?
# Because: 1 - 0.1^3 = 99.9 %; 20/s x 1.11 = 22.2 calls/s; three attempts take 3 x 80 + 2 x 50 = 340 ms.
# Command: run
# Answer: PASS
duration: 3min
nodes:
  login:
    model: service
    params: { operations: [ compute 2ms, call sms ] }
    calls:
      sms: { timeout: 300ms, attempts: 3, backoff: constant(50ms) }
  sms: { model: service, params: { operations: [ wait 80ms, fail 10% ] } }
clients:
  users: { target: login, arrivals: poisson(20/s) }
expect:
  - availability(users) > 99.5%
  - request-rate(sms) < 25/s
  - p99(users) < 400ms
