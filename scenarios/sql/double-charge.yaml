# yaml-language-server: $schema=../foretell.schema.json
#
# The service repeats a transaction that has failed. If the connection breaks after COMMIT has arrived, the service gets an
# error although the charge is stored, so 2 attempts leave 2 charges. An idempotency key makes the second attempt harmless.
#
# This needs PostgreSQL and the package pg. The first hunt finds the bug, and the second finds no failure:
#
#     foretell hunt scenarios/sql/double-charge.yaml
#     foretell hunt scenarios/sql/double-charge.yaml --set nodes.web.env.IDEMPOTENT=true
name: A double charge after a lost reply to COMMIT
question: Is each purchase charged at most once?
duration: 1s
nodes:
  web: { code: ./double-charge/server.ts, count: 2, env: { IDEMPOTENT: "false" } }
  db: { model: databases/postgres-server, params: { schema: ./double-charge/schema.sql } }
clients:
  app:
    target: web
    driver: ./shared/driver.ts
    arrivals: poisson(30/s)
    keys: uniform(10)
    operations: { write: 100% }
expect:
  - no-rows(db, "SELECT purchase FROM charges GROUP BY purchase HAVING count(*) > 1")
