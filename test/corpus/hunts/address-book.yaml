# Command: hunt --runs 100 --no-shrink
# Answer: finds no-rows
# Because: server.js `setDefault`: the lock is taken in the same statement as the clearing UPDATE, whose snapshot predates the wait and misses the new default.
name: address-book
duration: 1500ms
nodes:
  web: { code: ./address-book/server.js, count: 2, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./address-book/schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./address-book/driver.js, arrivals: poisson(12/s), operations: { choose: 60%, list: 40% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT customer_id FROM addresses GROUP BY 1 HAVING count(*) FILTER (WHERE is_default) <> 1")
