# yaml-language-server: $schema=../foretell.schema.json
#
# A booking checks that the seat is free, and then inserts a row. FOR UPDATE locks only rows that exist, so two bookings
# can both find 0 rows and leave 2. An advisory lock on the seat prevents this, and so would a unique index.
#
# This needs PostgreSQL and the package pg. The first hunt finds the bug, and the second finds no failure:
#
#     foretell hunt scenarios/sql/check-then-insert.yaml
#     foretell hunt scenarios/sql/check-then-insert.yaml --set nodes.web.env.LOCK_SEAT=true
name: Check, then insert
question: Is each seat booked at most once?
duration: 1s
nodes:
  web: { code: ./check-then-insert/server.ts, count: 2, env: { LOCK_SEAT: "false" } }
  db: { model: databases/postgres-server, params: { schema: ./check-then-insert/schema.sql } }
clients:
  app:
    target: web
    driver: ./shared/driver.ts
    arrivals: poisson(30/s)
    keys: uniform(20)
    operations: { write: 100% }
expect:
  - no-rows(db, "SELECT seat FROM bookings GROUP BY seat HAVING count(*) > 1")
