# Command: run
# Answer: FAIL
# Because: 5/s x 20s = 100 wait
duration: 20s
nodes:
  q: { model: queue, params: { consumers: api, prefetch: 1 } }
  api: { model: service, params: { operations: [ wait 200ms ], threads: 4 } }
clients:
  users: { target: q, arrivals: constant(10/s) }
expect:
  - backlog(q) < 20
