# Command: hunt --runs 100 --no-shrink
# Answer: finds no-rows
# Because: server.js `work`: the requeue after a failed render is not fenced by attempt, so it releases another worker's claim, and the job is queued or reclaimed while that attempt is open.
name: render-jobs
duration: 3s
nodes:
  web: { code: ./render-jobs/server.js, count: 2, env: { DATABASE_URL: "postgres://app@db/app" } }
  db: { model: databases/postgres-server, params: { schema: ./render-jobs/schema.sql } }
clients:
  app: { count: 2, target: web, driver: ./render-jobs/driver.js, arrivals: poisson(12/s), operations: { submit: 100% }, keys: uniform(3) }
expect:
  - no-rows(db, "SELECT a.job_id FROM attempts a JOIN attempts b ON b.job_id = a.job_id AND b.number > a.number WHERE a.outcome IS NULL")
