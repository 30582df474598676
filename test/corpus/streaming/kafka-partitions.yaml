# Command: run
# Answer: FAIL
# Because: Only 4 of 8 consumers get a partition: 4 / 50 ms = 80/s against 120/s; the lag reaches 4,800.
question: Do 8 consumers keep up with a topic of 4 partitions?
duration: 2m
nodes:
  orders: { model: streaming/log, params: { partitions: 4 } }
  consumers:
    model: streaming/consumer
    count: 8
    params: { log: orders, operations: [ compute 50ms ] }
clients:
  producers: { target: orders, arrivals: poisson(120/s) }
expect:
  - lag(orders) < 8s
