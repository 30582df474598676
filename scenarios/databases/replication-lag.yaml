# yaml-language-server: $schema=../foretell.schema.json
#
# The primary executes writes on 8 cores, so it can commit 8 / 2 ms = 4,000 per second. A replica applies them one at a
# time, so it can follow only 1 / 1 ms = 1,000 per second. Above that rate, the lag grows while the clients notice nothing.
#
#     foretell limit scenarios/databases/replication-lag.yaml
name: Replication lag under write load
question: At what write rate do the replicas fall behind?
duration: 15s
warmUp: 1s
nodes:
  db:
    model: database
    count: 3
    params: { cores: 8, service: 2ms, applyTime: 1ms }
network: { latency: 0.25ms }
clients:
  app:
    target: db
    arrivals: poisson(600/s)
    operations: { write: 100% }
expect:
  - p99(app) < 50ms
  - p99(db.replication-lag) < 100ms
