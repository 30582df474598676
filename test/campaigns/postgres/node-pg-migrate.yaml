# salsita/node-pg-migrate#830: version 5.10.0 creates its own table before it takes its lock.
question: Can two nodes migrate a new database at once?
duration: 1s
nodes:
  web:
    code: ./node-pg-migrate.mjs
    count: 2
    files:
      migrations/1700000000000_deposits.sql: CREATE TABLE deposits (account integer NOT NULL, amount integer NOT NULL);
  db: { model: databases/postgres-server }
clients:
  app:
    target: web
    driver: ../../../scenarios/sql/shared/driver.ts
    arrivals: poisson(30/s)
    operations: { add: 50%, read: 50% }
expect: [counter(app)]
