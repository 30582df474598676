question: Does the lag stay below 20 s if a consumer dies?
nodes:
  kafka: { model: streaming/log, count: 3, params: { partitions: 12 } }
  billing: { model: streaming/consumer, count: 4, params: { log: kafka, sessionTimeout: 45s, operations: [ compute 4ms ] } }
clients:
  orders: { target: kafka, arrivals: poisson(300/s), operations: { publish: 100% }, keys: uniform(50k) }
faults:
  - { at: 20s, crash: billing/1 }
expect:
  - lag(billing) < 20s
