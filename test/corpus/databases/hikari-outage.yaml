# Command: run
# Answer: FAIL
# Because: queries wait up to 30s; 20/s fill 100 threads in 5s, so pages without the database stall for 15s or more
question: Do static pages survive a 20 s database outage with HikariCP's defaults?
nodes:
  api:
    model: service
    params: { threads: 100, operations: { order: [ call db.read ], home: [ compute 1ms ] } }
    calls: { db: { like: hikari@6 } }
  db: { model: postgres, params: { cores: 4, service: 5ms } }
clients:
  users: { target: api, arrivals: poisson(40/s), operations: { order: 50%, home: 50% }, timeout: 60s }
faults:
  - { at: 15s, for: 20s, crash: db }
expect:
  - p99(users.home) < 500ms in every 10s
