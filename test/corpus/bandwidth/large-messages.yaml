# Command: run
# Answer: PASS
# Because: 10/s x 1MB = 80Mbps: queue in and out 40% of 200; 2 workers 40% of 100; thumbnails 100kB: 8% of store
nodes:
  api: { model: service, params: { operations: { upload: [ publish jobs ] } } }
  jobs: { model: queue, bandwidth: 200Mbps, params: { consumers: workers } }
  workers: { model: service, count: 2, bandwidth: 100Mbps, params: { threads: 4, operations: [ compute 50ms, call store ] } }
  store: { model: service, bandwidth: 100Mbps, requestSize: 100kB, params: { operations: [ wait 5ms ] } }
clients:
  users: { target: api, arrivals: poisson(10/s), requestSize: 1MB }
expect:
  - utilisation(jobs.network-in) < 50%
  - utilisation(jobs.network-out) < 50%
  - utilisation(workers.network-in) < 50%
  - utilisation(store.network-in) < 10%
  - lag(jobs) < 5s
