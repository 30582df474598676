# Command: run
# Answer: PASS
# Because: two retries at 10 % failure: 0.1 % errors, 55.5 calls/s
duration: 2min
nodes:
  api:
    model: service
    params: { operations: [ compute 2ms, call sms ] }
    calls: { sms: { attempts: 3 } }
  sms: { model: service, params: { operations: [ wait 80ms, fail 10% ] } }
clients:
  users: { target: api, arrivals: poisson(50/s) }
expect:
  - availability(users) > 99.5%
  - request-rate(sms) < 65/s
