# yaml-language-server: $schema=../foretell.schema.json
#
# A doctor may go off call if a colleague stays on call. Under REPEATABLE READ, two doctors can both count 2 and both
# leave, because they update different rows. Under SERIALIZABLE, one of the two transactions fails.
#
# This needs PostgreSQL and the package pg. The first hunt finds the bug, and the second finds no failure:
#
#     foretell hunt scenarios/sql/write-skew.yaml
#     foretell hunt scenarios/sql/write-skew.yaml --set nodes.web.env.ISOLATION=SERIALIZABLE
name: Write skew under repeatable read
question: Does every ward always have a doctor on call?
duration: 1s
nodes:
  web: { code: ./write-skew/server.ts, count: 2, env: { ISOLATION: REPEATABLE READ } }
  db: { model: databases/postgres-server, params: { schema: ./write-skew/schema.sql } }
clients:
  app:
    target: web
    driver: ./shared/driver.ts
    arrivals: poisson(30/s)
    keys: uniform(6)
    operations: { write: 100% }
expect:
  - no-rows(db, "SELECT ward FROM doctors GROUP BY ward HAVING NOT bool_or(on_call)")
