# The campaign writes pg-boss.sql, which has the package's tables and the queue.
# An abandoned job expires after 1 s, and is found by one of the next two maintenance runs and by the next poll: 3.5 s in all.
question: Is every job completed?
duration: 9s
nodes:
  web: { code: ./pg-boss.mjs, env: { IGNORE_REJECTIONS: "true", NEW_INSTANCE: "true" } }
  db: { model: databases/postgres-server, params: { schema: ./pg-boss.sql } }
clients:
  app:
    target: web
    driver: ../../../scenarios/sql/shared/driver.ts
    arrivals: poisson(20/s)
    until: 2s
    operations: { write: 100% }
expect:
  - no-rows(db, "SELECT id FROM pgboss.job WHERE state <> 'completed'") within 5s
