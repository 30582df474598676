# yaml-language-server: $schema=../foretell.schema.json
#
# A worker credits accounts, with unchanged BullMQ. If the worker cannot renew the lock of a job in time, BullMQ
# considers the job stalled and runs it again, even with `attempts: 1`. The first hunt finds a credit that counts twice.
# In the second, the worker records each credit under the identifier of its job, and the hunt finds no failure:
#
#     npm install --prefix scenarios/programs
#     foretell hunt scenarios/programs/bullmq.yaml
#     foretell hunt scenarios/programs/bullmq.yaml --set nodes.worker.env.IDEMPOTENT=true
name: A job queue with BullMQ
question: Does each job take effect at most once?
duration: 3s
nodes:
  web: { code: ./bullmq/server.ts }
  worker: { code: ./bullmq/worker.ts, env: { IDEMPOTENT: "false" } }
  cache: { model: caching/redis-server, params: { persistence: true } }
clients:
  app:
    target: web
    driver: ./ioredis/driver.ts
    arrivals: poisson(20/s)
    keys: uniform(3)
    operations: { add: 50%, read: 50% }
expect:
  - counter(app)
