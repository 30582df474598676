# Command: run
# Answer: PASS
# Because: capacity 20/s > 10/s
duration: 20s
nodes:
  q: { model: queue, params: { consumers: api } }
  api: { model: service, params: { operations: [ wait 200ms ], threads: 4 } }
clients:
  users: { target: q, arrivals: constant(10/s) }
expect:
  - backlog(q) < 20
