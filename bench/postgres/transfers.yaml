duration: 2s
nodes:
  web: { code: ./transfers.mjs, env: { DATABASE_HOST: db } }
  db: { model: databases/postgres-server, params: { schema: ./schema.sql } }
network: { latency: exponential(1ms) }
