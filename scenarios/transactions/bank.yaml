# yaml-language-server: $schema=../foretell.schema.json
#
# Transfers read two accounts and write the new balances. Audits sum all ten accounts. Below repeatable read, transfers
# overwrite each other, and money is created or lost. `select for update` preserves the total, but a concurrent audit
# still sees a wrong total.
#
#     foretell sweep scenarios/transactions/bank.yaml
name: A bank at each isolation level
question: Which isolation levels preserve the total of all accounts?
duration: 10s
runs: 3
nodes:
  db: { model: transactions/store, params: { isolation: snapshot-isolation, roundTrip: 0.5ms } }
clients:
  app:
    target: db
    arrivals: poisson(100/s)
    keys: uniform(10)
    transactions: { pay: transfer }
    restarts: unlimited
    backoff: full-jitter(2ms)
    until: 9s
  auditor:
    target: db
    arrivals: poisson(20/s)
    transactions: { total: audit }
    keys: uniform(10)
    restarts: unlimited
    backoff: full-jitter(2ms)
expect:
  - availability(app) > 99%
observe:
  - money-conserved(db)
sweep:
  nodes.db.params.isolation: [read-uncommitted, read-committed, repeatable-read, snapshot-isolation, serializable-snapshot, two-phase-locking, optimistic]
  case:
    audit afterwards: { clients.auditor.from: 9.5s }
    for update and audit afterwards: { clients.auditor.from: 9.5s, clients.app.transactions.pay: transfer(by=for-update) }
    for update and audit meanwhile: { clients.app.transactions.pay: transfer(by=for-update) }
report: [guarantees]
