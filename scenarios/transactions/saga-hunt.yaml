# yaml-language-server: $schema=../foretell.schema.json
#
# This small checkout reserves stock, charges the customer, ships the parcel and sends a mail. Shipping cannot be
# undone. Stock is scarce, reservations expire quickly, and many steps are refused, so that the sagas cover every code
# path.
#
#     foretell hunt scenarios/transactions/saga-hunt.yaml --runs 10000
name: Sagas, hunted
question: Does every saga end with the effects of all its steps or of none, despite crashes and lost messages?
duration: 7.5s
nodes:
  orders:
    model: transactions/saga
    params: { steps: [stock, ledger, shipping, mail], pivot: shipping, stepDeadline: 100ms, reusedKeys: 5% }
    calls: &calls { orders: &quick { timeout: 50ms }, stock: *quick, ledger: *quick, shipping: *quick, mail: *quick }
  stock: { model: transactions/stock, params: { available: 4, expiresAfter: 150ms }, calls: *calls }
  ledger: { model: transactions/ledger, params: { rejectShare: 15% }, calls: *calls }
  shipping: { model: transactions/task, params: { rejectShare: 30% }, calls: *calls }
  mail: { model: transactions/task, params: { rejectShare: 10% }, calls: *calls }
network:
  latency: exponential(2ms)
  links:
    # Some charges are so late that their compensation overtakes them.
    - { from: orders, to: ledger, both: false, latency: "mixture(95% 2ms, 5% 100ms)" }
clients:
  shoppers:
    target: orders
    arrivals: poisson(15/s)
    until: 1.5s
    operations: { checkout: 100% }
    keys: uniform(3)
    timeout: 200ms
    attempts: 3
expect:
  - every-saga-ends(orders)
  - money-conserved(ledger)
  - never-oversold(stock)
hunt:
  vary:
    nodes.orders.params.style: [orchestrated, choreographed]
    nodes.orders.params.stepDeadline: [40ms, 100ms]
    nodes.orders.count: [1, 2]
    nodes.stock.count: [1, 2]
    nodes.stock.params.semanticLock: [false, true]
