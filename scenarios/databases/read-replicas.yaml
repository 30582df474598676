# yaml-language-server: $schema=../foretell.schema.json
#
# The queries need 1,800/s × 2 ms + 200/s × 5 ms = 4.6 cores, and the primary has 4. With the reads on the two replicas,
# the primary needs 1 core and each replica 1.8.
#
#     foretell run scenarios/databases/read-replicas.yaml --set clients.app.balance=primary
#     foretell limit scenarios/databases/read-replicas.yaml
name: Reads on replicas
question: Can a primary with four cores serve 2,000 queries per second if two replicas take the reads?
duration: 10s
warmUp: 1s
nodes:
  db:
    model: database
    count: 3
    params: { cores: 4, service: { read: exponential(2ms), write: exponential(5ms) } }
network: { latency: 0.25ms }
clients:
  app:
    target: db
    arrivals: poisson(2000/s)
    operations: { read: 90%, write: 10% }
    balance: read-replicas
expect:
  - p99(app) < 50ms
  - availability(app) > 99.9%
  - p99(db.replication-lag) < 100ms
