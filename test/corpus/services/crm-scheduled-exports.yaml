# Command: run
# Answer: FAIL
# Because: Every 15 minutes, 40 exports of 8 s hold all 16 threads for 16 s, so pages wait for seconds.
question: Can scheduled exports share the web workers of a small CRM?
nodes:
  web:
    model: service
    count: 2
    params:
      cores: 4
      threads: 8
      operations:
        page: [ compute 20ms, wait 30ms ]
        export: [ compute 200ms, wait 7800ms ]
clients:
  staff: { target: web, arrivals: poisson(25/s), operations: { page: 100% }, timeout: 30s }
  cron: { target: web, arrivals: "every(15min, batch=40)", operations: { export: 100% }, timeout: 2min }
expect:
  - p99(staff) < 1s in every 1min
