# recovers(users) within 5s fails. Found by
#   foretell hunt retries.yaml --seed 1 --runs 2000
# with seed 1; shrunk from 2 faults and 360 operations to 1 fault and 200 operations.
# This scenario changes shop.calls.payments.attempts from 3 to 2.
#
# 5 s after the last fault ended, 0 % of the operations of users succeed, against 100 % without the
# fault (measured over 16 operations)
#
# digest 1f7f929f870c4385 with foretell 0.5.0
name: recovers(users) within 5s in Retries
question: Does recovers(users) within 5s hold?
duration: 6s
continue: false
seed: "1"
runs: 1
nodes:
  shop:
    model: service
    params:
      operations: [ call payments ]
    calls:
      payments: { timeout: 200ms, attempts: 2 }
  payments:
    model: service
    params:
      cores: 1
      operations: [ compute 20ms ]
clients:
  users:
    target: shop
    arrivals: poisson(27/s)
    operations: { order: 100% }
    keys: uniform(3)
    timeout: 2s
    balance: sticky
faults:
  - { at: 100ms, for: 300ms, pause: payments/1, pinned: true }
expect:
  - recovers(users) within 5s
