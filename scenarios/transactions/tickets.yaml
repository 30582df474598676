# yaml-language-server: $schema=../foretell.schema.json
#
# There are 100 blocks of 50 seats, and a purchase takes 100 ms. With reservations, a buyer takes a seat immediately and
# then waits only for the payment. With a lock, all buyers of a block wait for each other, even when the block is sold
# out. With optimistic retries, buyers work concurrently, and all but one of them must start again. Without any of these
# methods, sales overwrite each other.
#
#     foretell sweep scenarios/transactions/tickets.yaml
name: 50,000 buyers for 5,000 tickets
question: Should tickets be sold by reservation, under a lock, or with optimistic retries?
duration: 35s
nodes:
  tickets: { model: transactions/store, params: { isolation: read-committed, roundTrip: 50ms, waitTimeout: 30s } }
clients:
  buyers:
    target: tickets
    arrivals: poisson(1500/s)
    maxOperations: 50000
    keys: uniform(100)
    transactions: { buy: "reserve(50, by=for-update)" }
    timeout: 30s
sweep:
  design:
    reservation:
      nodes:
        orders: { model: transactions/saga, params: { steps: [tickets, payment] } }
        tickets: { model: transactions/stock, params: { available: 50, expiresAfter: 5s, service: exponential(100us) } }
        payment: { model: transactions/ledger, params: { service: { do: 100ms, other: 1ms } } }
      clients.buyers.target: orders
      clients.buyers.transactions: null
      clients.buyers.operations: { buy: 100% }
    lock: {}
    optimistic retry:
      nodes.tickets.params.isolation: optimistic
      clients.buyers.transactions.buy: reserve(50)
      clients.buyers.restarts: unlimited
      clients.buyers.backoff: full-jitter(50ms, 1s)
    no protection: { clients.buyers.transactions.buy: reserve(50) }
expect:
  - availability(buyers) > 99%
observe:
  - never-oversold(tickets)
