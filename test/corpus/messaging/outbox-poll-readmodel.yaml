# Command: run
# Answer: FAIL
# Because: the outbox relay moves 20 rows per 1 s poll + 80 ms to the remote broker, or at best drains continuously; either way a row waits up to 1 s for the poll, so lag from db > 0.5 s. At 10/s: max about 1.2 s. Remedy: shorter pollEvery or cdc.
regions: { us: {}, eu: { rtt: { us: 80ms } } }
nodes:
  db: { model: postgres, placement: us, params: { outbox: poll, pollEvery: 1s, maxBatch: 20, upstream: bus } }
  bus: { model: queue, placement: eu, params: { consumers: sync } }
  sync: { model: service, placement: eu, params: { threads: 8, operations: [ call kv.write ] } }
  kv: { model: replication/chain, count: 4, placement: eu }
clients:
  users: { target: db, placement: us, arrivals: poisson(10/s), operations: { write: 100% }, keys: uniform(1000) }
expect: [ lag(sync) < 500ms from db, p99(bus.end-to-end) < 500ms, p99(users) < 50ms ]
