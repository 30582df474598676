# yaml-language-server: $schema=../foretell.schema.json
#
# The API can serve 200 requests per second. For 15 s, one tenant sends 400 per second. A shared rate limit protects the
# API, but the noisy tenant uses most of the limit. With a separate limit for each tenant, no request of the quiet
# tenant is rejected. A limit with a long window lets a long burst through.
#
#     foretell sweep scenarios/overload/rate-limits.yaml
name: Rate limits per tenant
question: Which rate limit protects a quiet tenant from a noisy one?
duration: 40s
nodes:
  gateway:
    model: traffic/gateway
    params: { upstream: api, limitPer: tenant, limit: 100, period: 1s, burst: 20 }
  api: { model: service, params: { threads: 4, cores: unlimited, operations: [ compute exponential(20ms) ] } }
network: { latency: 0.5ms }
clients:
  quiet: { target: gateway, arrivals: poisson(50/s), timeout: 1s, operations: { read: 100% } }
  noisy:
    target: gateway
    arrivals: profile(0s 50/s, 10s 50/s, 10s 400/s, 25s 400/s, 25s 50/s)
    timeout: 1s
    operations: { read: 100% }
expect:
  - availability(quiet) > 99%
report: [ throughput-by-variant ]
sweep:
  limit:
    100/s per tenant: {}
    no limit: { nodes.gateway.params.limit: unlimited }
    170/s for all together: { nodes.gateway.params.limitPer: all, nodes.gateway.params.limit: 170 }
    1,000 in any 10 s per tenant:
      { nodes.gateway.params: { upstream: api, limitPer: tenant, algorithm: sliding-log, limit: 1000, period: 10s } }
    100 in any second per tenant: { nodes.gateway.params.algorithm: sliding-log, nodes.gateway.params.burst: 0 }
