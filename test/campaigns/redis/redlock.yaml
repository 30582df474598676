duration: 2s
nodes:
  web: { code: ./redlock.mjs, count: 2, env: { CHECK_EXPIRATION: "false" } }
  cache: { model: caching/redis-server, params: { persistence: true } }
clients:
  app:
    target: web
    driver: ../../../scenarios/programs/ioredis/driver.ts
    arrivals: poisson(50/s)
    keys: uniform(3)
    operations: { add: 70%, read: 30% }
expect: [counter(app)]
