# Command: run
# Answer: PASS
# Because: 3,000 jobs of 400 ms on 8 threads take 150 s.
nodes:
  api: { model: service, count: 8, params: { cores: 2, operations: [ compute 1ms ] } }
  cron: { model: service, params: { schedule: { invoices: 24h }, operations: { invoices: [ repeat 3000: [ publish jobs ] ] } } }
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 2, params: { threads: 4, operations: [ wait 400ms ] } }
clients: { users: { target: api, arrivals: poisson(3000/s) } }
expect: [ p99(users) < 200ms, lag(jobs) < 10min ]
