# Command: size --vary nodes.api.calls.db.limit=pool(1..50)
# Answer: 2..3
# Because: 150/s x 5.5 ms = 0.83 connections for each pod, and one connection at that load exceeds the p99.
question: What pool size for 20 pods that share a Postgres with 100 connections?
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 20, params: { cores: 2, operations: [ compute 2ms, call db.read ] }, calls: { db: { limit: pool(10) } } }
  db: { model: postgres, params: { cores: 16, service: exponential(4ms), maxConnections: 100 } }
clients:
  users: { target: lb, arrivals: poisson(3000/s) }
expect:
  - p99(users) < 40ms
  - availability(users) > 99.99%
