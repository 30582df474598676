# Command: hunt --runs 100 --no-shrink
# Answer: finds invariant(web): no-exception
# Because: server.js `unsubscribe`: it cancels the timer before awaiting the DELETE, and forgets the subscriber afterwards; a notify in the gap arms a new timer, and `flush` finds no entry.
name: notification-digests
duration: 3s
nodes:
  web: { code: ./notification-digests/server.js, count: 1, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./notification-digests/schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./notification-digests/driver.js, arrivals: poisson(12/s), operations: { subscribe: 25%, notify: 55%, unsubscribe: 20% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT id FROM digests WHERE user_id < 0")
