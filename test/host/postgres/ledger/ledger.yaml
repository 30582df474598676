duration: 200ms
nodes:
  web: { code: ./server.js, env: { MODE: withdraw, LOCK: "" } }
  db: { model: databases/postgres-server, params: { schema: ./schema.sql } }
network: { latency: 1ms }
clients:
  app:
    target: web
    driver: ./driver.js
    arrivals: poisson(100/s, batch=2)
    maxOperations: 2
    keys: uniform(1)
    operations: { write: 100% }
expect:
  - |
    no-rows(db, "SELECT id, balance AS ""Left"" -- it's short: see #3
      FROM accounts
      WHERE balance < 0 AND 'a: b, (c' <> '[x] > y';")
