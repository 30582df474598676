name: ticket-holds
duration: 3s
nodes:
  web: { code: ./server.js, count: 2, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./driver.js, arrivals: poisson(12/s), operations: { book: 100% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT h.id FROM holds h JOIN tickets t ON t.hold_id = h.id WHERE h.status <> 'confirmed'")
