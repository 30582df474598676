name: address-book
duration: 1500ms
nodes:
  web: { code: ./server.js, count: 2, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./driver.js, arrivals: poisson(12/s), operations: { choose: 60%, list: 40% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT customer_id FROM addresses GROUP BY 1 HAVING count(*) FILTER (WHERE is_default) <> 1")
