duration: 2s
nodes:
  web:
    code: ./bullmq.mjs
    env: { FEATURES: retries+delays+deduplication+flows+events, REMEDIES: "false" }
    # BullMQ measures delays with the clocks of its clients.
    never: [clock]
  cache: { model: caching/redis-server, params: { persistence: true } }
clients:
  app:
    target: web
    driver: ./bullmq-driver.mjs
    arrivals: poisson(20/s)
    keys: uniform(2)
    operations: { generate: 100% }
expect: [unique-ids(app)]
