# yaml-language-server: $schema=../foretell.schema.json
#
# The option query_timeout of pg stops waiting for a statement, but does not cancel it. ROLLBACK then waits behind that
# statement in the client. After 2 × 500 ms it has timed out too, and is never sent. The connection returns to the pool
# with its transaction open. Later inserts on it are acknowledged but not committed, and are lost if it closes.
#
# This needs PostgreSQL and the package pg. The first hunt finds the bug, and the second finds no failure:
#
#     foretell hunt scenarios/sql/query-timeout.yaml
#     foretell hunt scenarios/sql/query-timeout.yaml --set nodes.web.env.CLOSE_AFTER_ERROR=true
name: Inserts that are lost after query_timeout
question: Is every acknowledged comment kept?
duration: 1s
nodes:
  web: { code: ./query-timeout/server.ts, count: 2, env: { CLOSE_AFTER_ERROR: "false" } }
  db: { model: databases/postgres-server, params: { schema: ./query-timeout/schema.sql } }
clients:
  app:
    target: web
    driver: ./shared/driver.ts
    arrivals: poisson(30/s)
    keys: uniform(1)
    operations: { add: 80%, read: 20% }
expect:
  - set-full(app)
