question: Is a service with a cache linearizable?
duration: 1s
nodes:
  web: { code: ./cache.ts }
  db: { model: database }
clients:
  app:
    target: web
    driver: ./driver.ts
    arrivals: poisson(100/s)
    keys: uniform(100)
    operations: { read: 80%, write: 20% }
expect: [linearizable(app)]
