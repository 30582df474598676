# yaml-language-server: $schema=../foretell.schema.json
#
# An order updates stock, payment and shipping, which takes 15 ms. Two-phase commit holds its locks for all that time.
# All orders are for the same item, so they wait for each other. Then the node that takes orders crashes for 3 s. With
# two-phase commit, in-doubt participants keep their locks, so visitors who view the item must wait. With a saga,
# visitors get an immediate response, but the stock count reflects unfinished orders that may still be undone. Both
# designs finish their orders when the node is back.
#
#     foretell sweep scenarios/transactions/checkout.yaml
name: Checkout as a saga and as two-phase commit
question: How do a saga and two-phase commit differ in latency, in availability, and in what a crash leaves behind?
duration: 30s
runs: 3
nodes:
  orders: { model: transactions/saga, params: { steps: [stock, payment, shipping], pivot: shipping } }
  stock: { model: transactions/stock, params: &work { service: { do: 5ms, read: 3750us, other: 100us } } }
  payment: { model: transactions/ledger, params: *work }
  shipping: { model: transactions/task, params: *work }
network: { latency: "lognormal(p50=1ms, p99=3ms)" }
clients:
  shoppers:
    target: orders
    arrivals: poisson(25/s)
    operations: { checkout: 100% }
    keys: uniform(1)
  visitors: { target: stock, arrivals: poisson(20/s), keys: uniform(1) }
faults:
  - { at: 3s, for: 3s, crash: deciding(orders) }
sweep:
  design:
    orchestrated saga: {}
    choreographed saga: { nodes.orders.params.style: choreographed }
    two-phase commit:
      # The four shards hold orders, stock, payment and shipping. The orders shard is the coordinator.
      nodes: { orders: { model: transactions/store, count: 4, params: { roundTrip: 3650us } } }
      clients.shoppers.transactions: { checkout: increment-all(4) }
      clients.shoppers.balance: by-key
      clients.visitors.target: orders
      clients.visitors.transactions: { read: exactly(r(1)) }
      clients.visitors.balance: by-key
      expect: [invariant(orders)]
  outage:
    none: { faults: [] }
    orders crashes: {}
expect:
  - every-saga-ends(orders)
  - money-conserved(payment)
observe:
  - availability(visitors) > 99%
