# yaml-language-server: $schema=../foretell.schema.json
# A draft that does not run yet: it has not been converted to the model traffic/gateway.
name: A ticket sale
question: Ten thousand customers want two thousand seats at ten o'clock. Is a seat sold twice, and does the shop survive the first minute?
duration: 10min
nodes:
  edge: { model: limiter, params: { rate: 500/s, queue: 20000 } }
  shop:
    model: service
    count: 8
    params:
      threads: 50
      operations:
        buy:
          - compute 2ms
          - call seats.cas
          - if no: [ respond no ]
          - call payments.charge
          - if failed: [ call seats.write, fail ]
    calls:
      seats: { timeout: 200ms, attempts: 3, balance: by-key }
      payments: { timeout: 2s, attempts: 2, limit: "pool(100, queueLimit=500, queueTimeout=5s)" }
  seats: { model: partitioning/sharded-store, count: 6 }
  payments: { model: service, count: 2, params: { operations: { charge: [ "wait lognormal(p50=150ms, p99=1s)" ] } } }
clients:
  fans: { target: edge, arrivals: "profile(0s 5/s, 1min 5/s, 61s 2000/s, 2min 100/s)", operations: { buy: 100% }, keys: uniform(2000), timeout: 10s, attempts: unlimited, deadline: 5min, backoff: constant(5s) }
expect:
  - linearizable(fans)
  - errors(fans) < 5%
