# Command: hunt --runs 100 --no-shrink
# Answer: finds no-rows
# Because: server.js `refund`: a timeout or reset of the payout call is treated as a refusal, and the reserved amount is released although it is paid.
name: partial-refunds
duration: 3s
nodes:
  web: { code: ./partial-refunds/server.js, count: 2, env: { DATABASE_URL: "postgres://app@db/app" } }
  treasury: { code: ./partial-refunds/treasury.js, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./partial-refunds/schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./partial-refunds/driver.js, arrivals: poisson(12/s), operations: { refund: 100% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT o.id FROM orders o JOIN payouts p ON p.order_id = o.id GROUP BY o.id HAVING sum(p.amount) > o.total")
