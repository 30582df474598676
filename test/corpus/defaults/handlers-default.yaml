# Command: run
# Answer: PASS
# Because: capacity 40/s > 10/s
duration: 40s
nodes:
  ev: { model: log, count: 3, params: { partitions: 8 } }
  c: { model: consumer, params: { log: ev, threads: 8, operations: [ wait 200ms ] } }
clients:
  users: { target: ev, arrivals: constant(10/s) }
expect:
  - lag(c) < 8s
