# Command: run
# Answer: PASS
# Because: 1 - 0.1^3 = 99.9 %; the provider sees 55.5/s
duration: 2min
nodes:
  otp:
    model: service
    params: { operations: [ compute 2ms, call sms ] }
    calls: { sms: { attempts: 3, backoff: exponential(100ms) } }
  sms: { model: service, params: { operations: [ wait 80ms, fail 10% ] } }
clients:
  users: { target: otp, arrivals: poisson(50/s) }
expect:
  - availability(users) > 99.5%
  - request-rate(sms) < 62/s
