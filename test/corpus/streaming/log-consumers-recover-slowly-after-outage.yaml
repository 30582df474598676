# Command: run
# Answer: PASS
# Because: 4 consumers at 200 ms serve 20/s, and 18/s is 90 %. A 5 min outage leaves 5,400 records that drain in 45 min, and no record waits much more than 6 min, against 12 min.
question: Does the lag stay below 12 minutes if all consumers are down for five?
duration: 15min
nodes:
  orders: { model: log, count: 3, params: { partitions: 4 } }
  billing: { model: consumer, count: 4, params: { log: orders, operations: [ compute 200ms ] } }
clients:
  shop: { target: orders, arrivals: poisson(18/s), keys: uniform(1000000) }
faults:
  - { at: 8min, for: 5min, crash: billing }
expect:
  - lag(billing) < 12min
