# Command: limit
# Answer: 188..199
# Because: 5 workers x 8 threads / (200ms + 2ms for the acknowledgement) = 198/s
name: Thumbnail workers
nodes:
  api: { model: service, count: 2, params: { cores: 2, operations: [ compute 2ms, publish jobs ] } }
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 5, params: { threads: 8, operations: [ wait exponential(200ms) ] } }
clients:
  users: { target: api, arrivals: poisson(120/s) }
expect:
  - lag(jobs) < 10s
  - p99(users) < 100ms
