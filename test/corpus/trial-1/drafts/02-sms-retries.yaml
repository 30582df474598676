# Command: run
# Answer: PASS
# Because: two retries at 10 % failure: 0.1 % errors, 55.5 calls/s
duration: 2min
nodes:
  api:
    model: service
    params: { operations: [ compute 2ms, call sms ] }
    calls: { sms: { retries: 2 } }
  sms: { model: service, params: { operations: [ wait 80ms, fail 10% ] } }
clients:
  users: { target: api, arrivals: 50/s }
expect:
  - success-rate(users) > 99.5%
  - request-rate(sms) < 65/s
