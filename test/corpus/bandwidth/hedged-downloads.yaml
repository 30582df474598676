# Command: run
# Answer: FAIL
# Because: 4MB takes 32ms, so a hedge after 10ms always fires: 10/s x 2 x 32Mb = 64% in (32% without); 4 blobs 16% each
nodes:
  api: { model: service, bandwidth: 1Gbps, params: { operations: { get: [ call blobs ] } }, calls: { blobs: { hedge: after(10ms), timeout: 5s } } }
  blobs: { model: service, count: 4, bandwidth: 1Gbps, params: { operations: [ wait 2ms ] } }
clients:
  users: { target: api, arrivals: poisson(10/s), responseSize: 4MB, timeout: 10s }
expect:
  - utilisation(api.network-in) < 50%
  - utilisation(api.network-out) < 40%
  - utilisation(blobs.network-out) < 20%
  - attempts(api -> blobs) < 2.1
