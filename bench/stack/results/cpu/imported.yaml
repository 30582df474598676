# Used 7,013 of 7,013 spans in 3,044 traces. The numbers after "n=" and "of" are sample sizes. Waiting that has no
# span of its own is part of the times, so traces from a low load predict best.
#
# At the root spans of web, 0 of 3,044 requests failed. The others had a mean latency of 7.94 ms, a median of 6.25 ms
# and a p99 of 31.4 ms.
#
# Warning: The imported scenario gives web.get-products-id a mean latency of 7.65 ms, but 6.43 ms was measured. The
# cause is not known.

name: imported
question: What latency does the measured system have at this load?
duration: 5min
warmUp: 30s
runs: 5

unknown:
  - nodes.redis.params.threads # the requests that redis serves at once
  - nodes.web.calls.postgresql.limit # the pool of each node of web for postgresql
  - setting: nodes.web.params.operations.get-products-id.0
    guess: compute measured(lognormal(p50=4.73ms, p99=16.8ms), n=2122)
    reason: The time of web outside its calls is assumed to be CPU time. The imported scenario gives web.get-products-id a mean latency of 7.65 ms, but 6.43 ms was measured. The cause is not known.
  - setting: expect
    guess: [ p99(users) < 63ms ]
    reason: Each bound is twice the traced latency, and not your SLO.
  - setting: nodes.web.count
    reason: The files show no more than one node of web.
  - setting: clients.users.timeout
    guess: 60s
    reason: No timeout was seen, so callers are assumed to keep waiting.
  - setting: clients.users.balance
    guess: round-robin
    reason: Clients are assumed to use the nodes in turn.
  - setting: nodes.web.calls.redis.timeout
    guess: unlimited
    reason: No timeout was seen, so callers are assumed to keep waiting.
  - setting: nodes.web.calls.postgresql.timeout
    guess: unlimited
    reason: No timeout was seen, so callers are assumed to keep waiting.

nodes:
  web:
    model: service
    params:
      cores: 1 # given with --cores
      operations:
        get-products-id:
          - compute measured(lognormal(p50=4.73ms, p99=16.8ms), n=2122) # mean 5.50 ms, self time; assumed to be CPU time
          - call redis
        post-orders-id:
          - compute measured(lognormal(p50=7.24ms, p99=24.3ms), n=922) # mean 8.29 ms, self time; assumed to be CPU time
          - call postgresql
    calls: { redis: { timeout: unlimited }, postgresql: { timeout: unlimited } }
  # Only the callers of redis have spans.
  redis:
    model: service
    params:
      operations:
        - wait measured(mixture(41.4% lognormal(p50=0.321ms, p99=0.431ms), 45.8% lognormal(p50=0.491ms, p99=1.2ms), 12.8% lognormal(p50=2.65ms, p99=25.6ms)), n=2122) # mean 931 µs, client spans
  # Only the callers of postgresql have spans.
  postgresql:
    model: service
    params:
      operations:
        - wait measured(mixture(64.9% lognormal(p50=0.855ms, p99=1.22ms), 35.1% lognormal(p50=4.44ms, p99=36.1ms)), n=922) # mean 2.90 ms, client spans

network:
  latency: 0s # assumed where only one side of a call has a span, which then includes the network

clients:
  users:
    target: web
    arrivals: poisson(33.8/s) # 3,044 traces in 90.1 s, sampled at 100 %
    operations: { get-products-id: 69.71%, post-orders-id: 30.29% }
    history: false
    timeout: 60s
    balance: round-robin # assumed

expect:
  - p99(users) < 63ms
