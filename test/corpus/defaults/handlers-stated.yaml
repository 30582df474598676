# Command: run
# Answer: FAIL
# Because: capacity 5/s: lag 20s after 40s
duration: 40s
nodes:
  ev: { model: log, count: 3, params: { partitions: 8 } }
  c: { model: consumer, params: { log: ev, threads: 8, operations: [ wait 200ms ], handlers: 1 } }
clients:
  users: { target: ev, arrivals: constant(10/s) }
expect:
  - lag(c) < 8s
