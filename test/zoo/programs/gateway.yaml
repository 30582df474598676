question: Is each deposit applied once if a gateway retries?
duration: 2s
nodes:
  web: { code: ./gateway.ts }
  ledger: { code: ./ledger.ts, count: 2 }
  db: { model: consensus/raft, count: 3 }
clients:
  app:
    target: web
    driver: ./driver.ts
    arrivals: poisson(40/s)
    keys: uniform(5)
    operations: { read: 50%, add: 50% }
    object: counter
expect: [counter(app)]
