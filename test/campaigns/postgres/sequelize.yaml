# sequelize/sequelize#13482: in version 6.7.0, the insert that loses a race aborts the transaction, so the second find fails.
question: Does findCreateFind work within a transaction?
duration: 1s
nodes:
  web: { code: ./sequelize.mjs, count: 2 }
  db:
    model: databases/postgres-server
    params: { schema: "CREATE TABLE users (id serial PRIMARY KEY, name text UNIQUE)" }
clients:
  app:
    target: web
    driver: ../../../scenarios/sql/shared/driver.ts
    arrivals: poisson(30/s)
    keys: uniform(20)
    operations: { write: 100% }
expect:
  - no-rows(db, "SELECT name FROM users GROUP BY name HAVING count(*) > 1")
