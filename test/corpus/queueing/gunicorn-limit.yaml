# Command: limit
# Answer: 105..120
# Because: 3 x 8 workers / 200 ms = 120/s
duration: 60s
nodes:
  web: { model: service, count: 3, params: { threads: 8, operations: [ compute 10ms, wait 190ms ] } }
clients:
  users: { target: web, arrivals: poisson(50/s) }
expect:
  - p99(users) < 1s
