question: Is each deposit applied once if clients retry?
duration: 3s
nodes:
  web: { code: ./ledger.ts, count: 1 }
  db: { model: database }
clients:
  app:
    target: web
    driver: ./driver.ts
    count: 3
    arrivals: poisson(30/s)
    keys: uniform(3)
    attempts: 3
    timeout: 300ms
    operations: { read: 50%, add: 50% }
    object: counter
expect: [counter(app)]
