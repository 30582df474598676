# Command: run
# Answer: PASS
# Because: mean maximum 0.96s, at most 1.01s; expect 16 runs
duration: 20s
continue: false

nodes:
  q: { model: queue, params: { consumers: api, prefetch: 100 } }
  api: { model: service, params: { operations: [ "wait uniform(100ms, 1s)" ] } }
clients:
  users: { target: q, arrivals: constant(2/s) }
expect:
  - lag(q) < 1.02s
