# Command: hunt --runs 100 --no-shrink
# Answer: finds no-rows
# Because: server.js `transfer`: the savepoint precedes both legs, but after a lock timeout only the failed leg is repeated; the debit is undone.
name: wallet-transfers
duration: 3s
nodes:
  web: { code: ./wallet-transfers/server.js, count: 2, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./wallet-transfers/schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./wallet-transfers/driver.js, arrivals: poisson(12/s), operations: { pay: 100% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT sum(balance) FROM accounts HAVING sum(balance) <> 4000")
