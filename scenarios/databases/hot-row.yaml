# yaml-language-server: $schema=../foretell.schema.json
#
# Sixteen clients update one row, and each holds it for 7 ms. In order of arrival, an update waits for the 15 others and
# takes 16 × 7 ms = 112 ms. PostgreSQL gives a changed row to a random waiter. The mean is the same, but 1 % of the
# updates lose ln 0.01 / ln (14/15) = 67 races, and take about 480 ms. An advisory lock before the update restores the order.
#
#     foretell run scenarios/databases/hot-row.yaml --set nodes.db.params.lockOrder=random
name: The tail latency of a hot row
question: How long does the unluckiest update of a hot row wait?
duration: 30s
warmUp: 1s
nodes:
  db:
    model: database
    disk: { sync: 1ms }
    params: { service: 6ms, lockOrder: fifo }
network: { latency: 50us }
clients:
  app:
    target: db
    count: 16
    arrivals: closed(think=0s)
    operations: { write: 100% }
    keys: uniform(1)
expect:
  - p99(app) < 200ms
