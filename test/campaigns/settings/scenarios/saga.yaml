# Sagas whose last step is slow and often rejected, on a network that loses and repeats messages.
duration: 2s
nodes:
  orders: { model: transactions/saga, params: { steps: [ it, last ], pivot: last } }
  it: { model: transactions/ledger, params: { service: 20ms, threads: 1, available: 6, rejectShare: 10%, expiresAfter: 150ms, lateConfirm: refuse, compensation: commutative, semanticLock: false, idempotencyKeyTtl: 1min } }
  last: { model: transactions/task, params: { service: exponential(100ms), rejectShare: 40% } }
network: { duplicate: 10% }
clients:
  app: { count: 2, target: orders, arrivals: poisson(20/s), operations: { checkout: 100% }, keys: uniform(2), timeout: 1s }
faults:
  - { at: 1s, for: 200ms, crash: last }
sweep:
  variant:
    funded:
      nodes.it.params.available: unlimited
      nodes.it.params.expiresAfter: 50ms
      clients.auditor: { target: it, arrivals: poisson(20/s), operations: { read: 100% }, keys: uniform(2) }
    ledger:
      nodes.it.model: transactions/ledger
    ledger-events:
      nodes.it.model: transactions/ledger
      nodes.orders.params: { style: choreographed, steps: [ it, last ], pivot: last }
      nodes.it.params.randomBackoff: 50ms
    stock:
      nodes.it.model: transactions/stock
    stock-events:
      nodes.it.model: transactions/stock
      nodes.orders.params: { style: choreographed, steps: [ it, last ], pivot: last }
      nodes.it.params.randomBackoff: 50ms
    task:
      nodes.it.model: transactions/task
    task-events:
      nodes.it.model: transactions/task
      nodes.orders.params: { style: choreographed, steps: [ it, last ], pivot: last }
      nodes.it.params.randomBackoff: 50ms
    keys:
      nodes.orders.params.reusedKeys: 50%
      nodes.orders.params.onKeyConflict: reject
      nodes.orders.params.stepDeadline: 1s
      nodes.orders.params.style: orchestrated
    bus:
      nodes.orders.params: { style: choreographed, steps: [ it, last ], events: bus }
      nodes.bus: { model: messaging/queue, params: { subscribers: [ orders, it, last ] } }
