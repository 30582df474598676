duration: 2s
nodes:
  web: { code: ./rate-limiter-flexible.mjs, count: 2, env: { RESEND: "true" } }
  cache: { model: caching/redis-server, params: { persistence: true } }
clients:
  app:
    target: web
    driver: ../../../scenarios/programs/ioredis/driver.ts
    arrivals: poisson(50/s)
    keys: uniform(3)
    operations: { add: 70%, read: 30% }
expect: [counter(app)]
