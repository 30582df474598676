# Command: limit
# Answer: 1450..1580
# Because: 8 cores / 5 ms = 1,600/s, although the threads and pools in front fill first.
question: How much can the order API take? (threads and pool fill before the database)
nodes:
  lb: { model: load-balancer, params: { upstream: api } }
  api: { model: service, count: 4, params: { cores: 4, threads: 12, queueLimit: 50, operations: [ compute 2ms, call db.read ] }, calls: { db: { limit: pool(6) } } }
  db: { model: postgres, params: { cores: 8, service: exponential(5ms) } }
clients:
  users: { target: lb, arrivals: poisson(900/s) }
expect:
  - p99(users) < 150ms
  - availability(users) > 99.9%
