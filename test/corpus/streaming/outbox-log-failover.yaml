# Command: run
# Answer: PASS
# Because: the sink database is out for 10 s; 200 records pile up and drain at 200/s. Lag is about 10-12 s. Users write to another database and see nothing.
nodes:
  orders: { model: postgres, params: { outbox: cdc, upstream: kafka } }
  kafka: { model: log, count: 3, params: { partitions: 4 } }
  sink: { model: consumer, count: 2, params: { log: kafka, operations: [ compute 5ms, call reports.write ] } }
  reports: { model: postgres, count: 3, params: { replication: sync, failoverAfter: 10s } }
clients:
  users: { target: orders, arrivals: poisson(20/s), operations: { write: 100% }, keys: uniform(10k) }
faults: [ { at: 20s, crash: primary(reports) } ]
expect: [ lag(sink) < 20s, at-least-once(sink), availability(users) > 99% ]
