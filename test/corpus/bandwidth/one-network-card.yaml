# Command: run
# Answer: FAIL
# Because: 80/s x 1.5 MB = 960 Mbit/s, through one card of 200 Mbit/s.
duration: 30s
nodes:
  app:
    model: service
    count: 10
    params: { operations: [ compute 1ms, call store.read ] }
  store:
    model: service
    params: { operations: [ wait 100us ] }
    responseSize: 1.5MB
    bandwidth: 200Mbps
clients:
  users: { target: app, balance: round-robin, arrivals: poisson(80/s), operations: { read: 100% }, timeout: 2s }
expect:
  - availability(users) > 99%
