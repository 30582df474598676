# yaml-language-server: $schema=../foretell.schema.json
#
# A deposit reads a balance and writes the sum, in a transaction at the default isolation level, READ COMMITTED. Deposits
# of 1 and 2 can both read 0, and then leave 1 or 2 instead of 3. With FOR UPDATE, the second read waits for the first commit.
#
# This needs PostgreSQL and the package pg. The first hunt finds the bug, and the second finds no failure:
#
#     foretell hunt scenarios/sql/lost-update.yaml
#     foretell hunt scenarios/sql/lost-update.yaml --set nodes.web.env.LOCK_ROW=true
name: A lost update
question: Does the balance include every deposit?
duration: 1s
nodes:
  web: { code: ./lost-update/server.ts, count: 2, env: { LOCK_ROW: "false" } }
  db: { model: databases/postgres-server, params: { schema: ./lost-update/schema.sql } }
clients:
  app:
    target: web
    driver: ./shared/driver.ts
    arrivals: poisson(30/s)
    keys: uniform(10)
    operations: { add: 50%, read: 50% }
expect:
  - counter(app)
