# Command: run
# Answer: FAIL
# Because: 200/s x 1 s needs 200 threads and there are 64, so balance requests queue for seconds behind transfers.
question: Do balance lookups stay fast when the fraud check of transfers is ten times slower?
nodes:
  api:
    model: service
    count: 2
    params:
      cores: 4
      threads: 32
      operations:
        transfer: [ compute 3ms, call fraud ]
        balance: [ compute 2ms ]
    calls:
      fraud: { timeout: 5s }
  fraud: { model: service, params: { operations: [ wait 100ms ] } }
clients:
  customers: { target: api, arrivals: poisson(800/s), operations: { balance: 75%, transfer: 25% }, timeout: 10s }
faults:
  - { at: 30s, for: 1min, slow: fraud, by: 10 }
expect:
  - p99(customers.balance) < 200ms in every 10s
