# Command: limit
# Answer: 360..380
# Because: 20 connections / 52 ms = 385/s, and the p99 reaches 300 ms about 10/s below that.
question: How many payments a second do two pools of ten connections allow?
nodes:
  api:
    model: service
    count: 2
    params: { cores: 4, threads: 200, operations: [ compute 1ms, call payments ] }
    calls: { payments: { limit: pool(10) } }
  payments: { model: service, params: { operations: [ wait 50ms ] } }
clients:
  users: { target: api, arrivals: poisson(100/s) }
expect:
  - p99(users) < 300ms
