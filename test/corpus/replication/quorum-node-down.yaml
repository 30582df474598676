# Command: run
# Answer: PASS
# Because: With one of three replicas down, two remain for R = W = 2.
question: Do quorum reads and writes keep working while one of three nodes is down?
duration: 60s
nodes:
  cassandra: { model: replication/leaderless, count: 3, params: { replicas: 3, r: 2, w: 2 } }
clients:
  app: { target: cassandra, arrivals: poisson(60/s), operations: { read: 70%, write: 30% } }
faults:
  - { at: 15s, for: 30s, crash: cassandra/2 }
expect:
  - availability(app) > 98%
  - staleness(app) <= 0ms
