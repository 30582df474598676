# yaml-language-server: $schema=../foretell.schema.json
#
# A service counts in Redis with unchanged ioredis. After a reconnect, ioredis sends a
# command again if its reply was lost, so INCRBY can count twice. The first hunt finds this, and the second finds no failure:
#
#     npm install --prefix scenarios/programs
#     foretell hunt scenarios/programs/ioredis.yaml
#     foretell hunt scenarios/programs/ioredis.yaml --set nodes.web.env.RESEND=false
name: A counter with ioredis
question: Is each addition counted at most once?
duration: 2s
nodes:
  web: { code: ./ioredis/server.ts, count: 2, env: { RESEND: "true" } }
  cache: { model: caching/redis-server, params: { persistence: true } }
clients:
  app:
    target: web
    driver: ./ioredis/driver.ts
    arrivals: poisson(50/s)
    keys: uniform(3)
    operations: { add: 50%, read: 50% }
expect:
  - counter(app)
