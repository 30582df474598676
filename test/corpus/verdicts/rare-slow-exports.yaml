# Command: run
# Answer: PASS
# Because: 0.2 % of 5/s are 8 s exports, which hold 0.08 of 4 threads on average, so all four are almost never taken. The p99 is that of the ordinary requests, about 52 ms, against 200 ms.
question: Do rare slow exports spoil the p99 of a small app with four workers?
nodes:
  app: { model: service, params: { threads: 4, operations: [ by chance: { 0.2%: [ wait 8s ], 99.8%: [ wait 50ms ] } ] } }
clients:
  users: { target: app, arrivals: poisson(5/s), timeout: 30s }
expect:
  - p99(users) < 200ms
