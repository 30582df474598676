question: Is a service without state linearizable?
duration: 2s
nodes:
  web: { code: ./register.ts, count: 2 }
  db: { model: replication/leader-follower, count: 1 }
clients:
  app:
    target: web
    driver: ./driver.ts
    arrivals: poisson(50/s)
expect: [linearizable(app)]
