# Command: run
# Answer: PASS
# Because: about 5/s x 0.5s = 2.5 messages are redelivered within seconds, far inside the 24h of the keys
question: Is anybody charged twice when a worker crashes?
nodes:
  orders: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 2, params: { threads: 8, operations: [ call payments, wait 300ms ] } }
  payments: { model: service, params: { idempotencyKeyTtl: 24h, operations: [ wait 200ms ] } }
clients:
  users: { target: orders, arrivals: poisson(10/s) }
faults:
  - { at: 15s, for: 5s, crash: worker/1 }
expect:
  - no-duplicates(orders)
