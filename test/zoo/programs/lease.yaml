question: Does a lease prevent lost updates?
duration: 3s
nodes:
  web: { code: ./lease.ts, count: 2 }
  db: { model: database }
clients:
  app:
    target: web
    driver: ./driver.ts
    count: 2
    arrivals: poisson(20/s)
    keys: uniform(2)
    operations: { read: 50%, add: 50% }
    object: counter
expect: [counter(app)]
