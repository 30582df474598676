# Transactions that contend for a few rows.
duration: 1s
nodes:
  it: { model: transactions/store, count: 2, params: { service: 5ms, roundTrip: 5ms, deadlockTimeout: 50ms, waitTimeout: 300ms } }
network: { loss: 3% }
clients:
  app: { count: 5, target: it, arrivals: poisson(50/s), transactions: { plain: list-append(length=3) }, operations: { plain: 100% }, keys: uniform(4), timeout: 500ms }
sweep:
  variant:
    store:
      nodes.it.params.isolation: snapshot-isolation
      nodes.it.params.conflicts: first-updater-wins
      nodes.it.params.backoff: 50ms
    database:
      nodes.it.model: database
      nodes.it.count: 1
      nodes.it.params.isolation: serializable
