nodes:
  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 2ms, publish jobs ] } }
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 4, params: { threads: 8, operations: [ compute 5ms, wait exponential(60ms) ] } }
clients: { users: { target: api, arrivals: poisson(300/s) } }
expect: [ lag(jobs) < 10s ]
