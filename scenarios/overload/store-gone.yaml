# yaml-language-server: $schema=../foretell.schema.json
#
# Three gateways share one counter store, which is unresponsive from 10 s to 20 s. Failing closed rejects all requests. Failing
# open lets a scraper overload the API for longer than the store is down. Falling back to local counters avoids both.
#
#     foretell sweep scenarios/overload/store-gone.yaml
name: A limiter whose store is gone
question: Should a rate limiter fail open or closed when its store is gone from 10 s to 20 s?
duration: 40s
nodes:
  gateway:
    model: traffic/gateway
    count: 3
    params: { upstream: api, limitPer: tenant, limit: 90, burst: 30, limiterStore: counters, onStoreFailure: local, divide: true }
  counters: { model: traffic/limiter-store }
  api: { model: service, params: { threads: 4, cores: unlimited, operations: [ compute exponential(20ms) ] } }
network: { latency: 0.5ms }
clients:
  users: { target: gateway, arrivals: poisson(40/s), timeout: 1s, operations: { read: 100% } }
  scraper: { target: gateway, arrivals: poisson(260/s), timeout: 1s, operations: { read: 100% } }
faults:
  - { at: 10s, for: 10s, pause: counters }
expect:
  - availability(users) > 98%
report: [ throughput-by-variant ]
sweep:
  mode:
    each node counts its share: {}
    fail closed: { nodes.gateway.params.onStoreFailure: closed }
    fail open: { nodes.gateway.params.onStoreFailure: open }
    fail open, API twice as large: { nodes.gateway.params.onStoreFailure: open, nodes.api.params.threads: 8 }
