# yaml-language-server: $schema=../foretell.schema.json
#
# Is a customer charged twice if the response to a payment is lost and the shop retries?
#
# No. The second attempt carries the idempotency key of the first, so the accounts recognise it. Without the key, a
# payment of 4 can be applied twice, which raises a shopper's total from 6 to 14:
#
#     foretell run scenarios/services/charged-twice.yaml --set nodes.shop.calls.accounts.idempotencyKeys=false
name: Charged twice
question: Is a customer charged twice if the response to a payment is lost and the shop retries?
duration: 30s
runs: 3
nodes:
  accounts: { model: replication/multi-leader, params: { object: counter, conflicts: crdt } }
  shop:
    model: service
    params: { operations: [ compute 3ms, call accounts ] }
    calls: { accounts: { timeout: 100ms, attempts: 2 } }
network: { latency: 10ms }
clients:
  shoppers: { target: shop, arrivals: constant(5/s), operations: { add: 50%, read: 50% }, keys: uniform(1), object: counter }
faults:
  - { at: 1s, for: 100ms, every: 1s, partition: 'one-way(accounts, shop)' }
expect:
  - counter(shoppers)
  - availability(shoppers) >= 100%
