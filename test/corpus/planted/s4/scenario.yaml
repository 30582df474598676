name: partial-refunds
duration: 3s
nodes:
  web: { code: ./server.js, count: 2, env: { DATABASE_URL: "postgres://app@db/app" } }
  treasury: { code: ./treasury.js, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./driver.js, arrivals: poisson(12/s), operations: { refund: 100% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT o.id FROM orders o JOIN payouts p ON p.order_id = o.id GROUP BY o.id HAVING sum(p.amount) > o.total")
