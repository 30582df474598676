# Command: hunt --runs 100 --no-shrink
# Answer: finds no-rows
# Because: server.js `sweep`: the UPDATE does not recheck status.
name: ticket-holds
duration: 3s
nodes:
  web: { code: ./ticket-holds/server.js, count: 2, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./ticket-holds/schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./ticket-holds/driver.js, arrivals: poisson(12/s), operations: { book: 100% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT h.id FROM holds h JOIN tickets t ON t.hold_id = h.id WHERE h.status <> 'confirmed'")
