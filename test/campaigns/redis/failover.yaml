duration: 2s
nodes:
  web: { code: ./failover.mjs, count: 2, env: { FENCING: "false" } }
  cache: { model: caching/redis-server, count: 2, params: { persistence: true, failoverAfter: 100ms } }
  db: { model: database }
clients:
  app:
    target: web
    driver: ../../../scenarios/programs/ioredis/driver.ts
    arrivals: poisson(50/s)
    keys: uniform(3)
    operations: { add: 70%, read: 30% }
expect: [counter(app)]
