# Command: run
# Answer: FAIL
# Because: 20/s x 8 x 500kB = 640Mbps = 64% in at api; shards 8% out; api out 20x50kB = 0.8%; 4MB takes 32ms so p50 > 30ms
nodes:
  api: { model: service, bandwidth: 1Gbps, params: { operations: { search: [ call every shards ] } } }
  shards: { model: service, count: 8, bandwidth: 1Gbps, responseSize: 500kB, params: { operations: [ compute 2ms ] } }
clients:
  users: { target: api, arrivals: poisson(20/s), responseSize: 50kB }
expect:
  - utilisation(api.network-in) < 70%
  - utilisation(api.network-out) < 2%
  - utilisation(shards.network-out) < 10%
  - p50(users) < 30ms
