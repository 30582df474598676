# yaml-language-server: $schema=../foretell.schema.json
#
# A replica is promoted after 10 s, and the application finds it 5 s later, as through a DNS record. Writes therefore fail
# for 15 s. The replicas serve reads throughout.
name: Failover of a database
question: For how long do writes fail when the primary crashes, and are reads affected?
duration: 40s
nodes:
  db:
    model: database
    count: 3
    params: { cores: 4, service: { read: 2ms, write: 5ms }, failoverAfter: 10s }
network: { latency: 0.25ms }
clients:
  app:
    target: db
    arrivals: poisson(300/s)
    operations: { read: 80%, write: 20% }
    balance: read-replicas(failoverDelay=5s)
faults:
  - { at: 10s, for: 20s, crash: primary(db) }
expect:
  - availability(app.read) > 99%
  - rto(app.write) < 20s
  - rpo(db) < 1s
