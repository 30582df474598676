name: notification-digests
duration: 3s
nodes:
  web: { code: ./server.js, count: 1, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./driver.js, arrivals: poisson(12/s), operations: { subscribe: 25%, notify: 55%, unsubscribe: 20% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT id FROM digests WHERE user_id < 0")
