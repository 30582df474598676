name: render-jobs
duration: 3s
nodes:
  web: { code: ./server.js, count: 2, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./driver.js, arrivals: poisson(12/s), operations: { submit: 100% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT a.job_id FROM attempts a JOIN attempts b ON b.job_id = a.job_id AND b.number > a.number WHERE a.outcome IS NULL")
