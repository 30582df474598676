duration: 2s
nodes:
  web: { code: ./server.ts, count: 2 }
  db: { model: replication/leader-follower, count: 1 }
clients:
  app: { target: web, driver: ./driver.ts, arrivals: poisson(50/s), keys: uniform(3) }
expect: [linearizable(app)]
