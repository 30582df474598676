duration: 2s
nodes:
  web: { code: ./server.mjs, count: 2, env: { REJECT_EVERY: never } }
  db: { model: replication/leader-follower, count: 1 }
clients:
  app: { target: web, driver: ./driver.mjs, arrivals: poisson(50/s), keys: uniform(3), balance: sticky, timeout: 1s }
expect: [linearizable(app)]
