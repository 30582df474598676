# yaml-language-server: $schema=../foretell.schema.json
#
# A hono service with unchanged lru-cache 11.6.12 runs as real code. If both options below are
# set, a fetch that was pending during a `delete` puts its old value back into the cache. The first hunt finds the stale
# read, and the others find no failure:
#
#     npm install --prefix scenarios/programs
#     foretell hunt scenarios/programs/lru-cache.yaml
#     foretell hunt scenarios/programs/lru-cache.yaml --set nodes.web.env.IGNORE_FETCH_ABORT=false
#     foretell hunt scenarios/programs/lru-cache.yaml --set nodes.web.env.ALLOW_STALE_ON_FETCH_ABORT=false
name: A service with lru-cache
question: Does a deleted key stay out of the cache?
duration: 2s
nodes:
  web:
    code: ./lru-cache/server.ts
    env: { IGNORE_FETCH_ABORT: "true", ALLOW_STALE_ON_FETCH_ABORT: "true" }
  db: { model: database }
clients:
  app: { target: web, driver: ./lru-cache/driver.ts, arrivals: poisson(50/s), keys: uniform(3) }
expect:
  - linearizable(app)
