duration: 100s
nodes:
  api: { model: service, params: { cores: 1, operations: [ compute 2ms, publish jobs ] } }
  jobs: { model: queue, params: { consumers: worker } }
  worker: { model: service, count: 2, params: { threads: 2, operations: [ wait 100ms, fail 30% ] } }
clients:
  users: { target: api, arrivals: constant(10/s) }
expect:
  - error-rate(jobs -> worker) < 1%
  - throughput(jobs -> worker) > 5/s
  - p99(jobs -> worker) < 1s
