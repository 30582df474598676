# An outbox whose consumer is slow to answer, so that messages are repeated.
duration: 2s
nodes:
  db:
    model: database
    params: { outbox: cdc, upstream: it, checkpointEvery: 300ms, captureDelay: 5ms, backoff: 50ms, maxBatch: 10 }
    calls: { it: { timeout: 100ms } }
  it: { model: service, params: { operations: [ call copy.write ] } }
  copy: { model: database, params: { inbox: true, inboxSize: 100 } }
clients:
  app: { count: 3, target: db, arrivals: poisson(40/s), operations: { write: 50%, read: 50% }, keys: uniform(3), timeout: 300ms }
faults:
  - { at: 500ms, for: 300ms, pause: it }
  - { at: 1.1s, for: 100ms, crash: db }
sweep:
  variant:
    poll:
      nodes.db.params: { outbox: poll, upstream: it, pollEvery: 50ms }
    read-model:
      nodes.it.model: messaging/read-model
      nodes.it.params: { upstream: db, whenBehind: wait, maxWait: 50ms, apply: 30ms, service: 40ms, cores: 1, maxConnections: 2, queueLimit: 1, engine: { kind: b-tree, stored: 100GB, cache: 1GB } }
      clients.app.target: it
