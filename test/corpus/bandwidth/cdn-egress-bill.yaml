# Command: run
# Answer: FAIL
# Because: CDN sends 20 MB/s = 52,560 GB x $0.02 = $1051; origin 4 MB/s = $946 + node $73; total $2070. Origin link 32/50 Mbps = 64 %. Remedy: hit ratio over 93 %.
nodes:
  cdn: { model: caching/http-proxy, count: 2, params: { upstream: origin, hitRatio: 80% }, price: { transfer: $0.02/GB } }
  origin: { model: service, bandwidth: 50Mbps, params: { cores: 2, operations: [ compute 10ms ] }, price: { node: $0.10/h, transfer: $0.09/GB } }
clients:
  users: { target: cdn, arrivals: poisson(100/s), operations: { get: 100% }, responseSize: 200kB }
expect:
  - cost < $1500/month
  - utilisation(origin.network-out) < 80%
