# Command: run
# Answer: FAIL
# Because: db does 2 / 25 ms = 80/s; spike 140/s for 60 s leaves 3600, lag 45 s. Bottleneck db cores, not workers; 3 cores give 10 s.
nodes:
  orders: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 4, params: { threads: 5, operations: [compute 2ms, call db.write] } }
  db: { model: postgres, count: 1, params: { cores: 2, service: 25ms } }
clients:
  shops: { target: orders, arrivals: "spike(30/s, 140/s, at=30s, for=60s)" }
expect: [ lag(orders) < 20s ]
