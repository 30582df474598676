# yaml-language-server: $schema=../foretell.schema.json
#
# Six consumers could process 300 records per second, and 150 arrive. But all records of a key go to one partition, which
# one consumer processes in order. The partition of the most popular key needs more than that consumer can do, so its lag
# grows while the other consumers are mostly idle. More consumers or partitions do not help.
#
# EXPECTED: fail
#
#     foretell run scenarios/streaming/hot-key.yaml
#     foretell limit scenarios/streaming/hot-key.yaml
#     foretell run scenarios/streaming/hot-key.yaml --set 'clients.shop.keys=uniform(1000)'
name: A hot key
question: Why does the lag grow although the consumers are half idle?
duration: 40s
nodes:
  kafka: { model: streaming/log, params: { topics: { orders: 6 } } }
  billing:
    model: streaming/consumer
    count: 6
    params: { log: kafka, operations: [ wait exponential(20ms) ] }
network: { latency: 1ms }
clients:
  shop:
    target: kafka
    arrivals: poisson(150/s)
    operations: { publish: 100% }
    keys: zipf(1000, 1.4)
    history: false
expect:
  - p99(billing.done) < 2s
  - in-order(billing)
