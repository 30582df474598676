# Used 19,464 of 19,464 spans in 4,475 traces. The numbers after "n=" and "of" are sample sizes. Waiting that has no
# span of its own is part of the times, so traces from a low load predict best.
#
# At the root spans of web, 0 of 4,475 requests failed. The others had a mean latency of 56.9 ms, a median of 50.8 ms
# and a p99 of 192 ms.

name: imported
question: What latency does the measured system have at this load?
duration: 3min
warmUp: 18s
runs: 5

unknown:
  - nodes.web.calls.postgresql.limit # the pool of each node of web for postgresql
  - nodes.redis.params.threads # the requests that redis serves at once
  - setting: expect
    guess: [ p99(users) < 380ms ]
    reason: Each bound is twice the traced latency, and not your SLO.
  - setting: nodes.web.params.operations.get-products-id.0
    guess: compute measured(lognormal(p50=0.487ms, p99=1.42ms), n=3135)
    reason: The time of web outside its calls is assumed to be CPU time.
  - setting: nodes.pricing.count
    reason: The files show no more than one node of pricing.
  - setting: clients.users.timeout
    guess: 60s
    reason: No timeout was seen, so callers are assumed to keep waiting.
  - setting: clients.users.balance
    guess: round-robin
    reason: Clients are assumed to use the nodes in turn.
  - setting: nodes.web.calls.postgresql.timeout
    guess: unlimited
    reason: No timeout was seen, so callers are assumed to keep waiting.
  - setting: nodes.web.calls.redis.timeout
    guess: unlimited
    reason: No timeout was seen, so callers are assumed to keep waiting.
  - setting: nodes.web.calls.pricing.timeout
    guess: unlimited
    reason: No timeout was seen, so callers are assumed to keep waiting.

nodes:
  web:
    model: service
    count: 2 # the instances in the traces
    params:
      cores: 1 # given with --cores
      operations:
        get-products-id:
          - compute measured(lognormal(p50=0.487ms, p99=1.42ms), n=3135) # mean 542 µs, self time; assumed to be CPU time
          - call redis.get
          - by chance:
              68.96% of 3135: [ call postgresql.pg-query-select-postgres, call redis.set ]
        post-orders-id:
          - compute measured(lognormal(p50=0.638ms, p99=1.24ms), n=1340) # mean 666 µs, self time; assumed to be CPU time
          - call pricing
          - call postgresql.pg-query-update-postgres
    calls:
      postgresql: { timeout: unlimited }
      redis: { timeout: unlimited }
      pricing: { timeout: unlimited }
  # Only the callers of postgresql have spans.
  postgresql:
    model: service
    params:
      operations:
        pg-query-select-postgres:
          - wait measured(lognormal(p50=46.2ms, p99=141ms), n=2162) # mean 51.9 ms, client spans
        pg-query-update-postgres:
          - wait measured(lognormal(p50=54.5ms, p99=169ms), n=1340) # mean 61.5 ms, client spans
  # Only the callers of redis have spans.
  redis:
    model: service
    params:
      operations:
        get:
          - wait measured(lognormal(p50=0.243ms, p99=0.531ms), n=3135) # mean 258 µs, client spans
        set:
          - wait measured(lognormal(p50=0.269ms, p99=0.585ms), n=2162) # mean 285 µs, client spans
  pricing:
    model: service
    params:
      cores: 1 # given with --cores
      operations:
        - wait measured(lognormal(p50=35.6ms, p99=111ms), n=1340) # mean 40.2 ms, self time; it does not slow down when all cores are taken

network:
  latency: 0s # assumed where only one side of a call has a span, which then includes the network
  # half of the time by which a client span exceeds its server span
  links:
    - from: web
      to: pricing
      latency: measured(uniform(0.23ms, 0.761ms), n=1340)

clients:
  users:
    target: web
    arrivals: poisson(49.6/s) # 4,475 traces in 90.1 s, sampled at 100 %
    operations: { get-products-id: 70.06%, post-orders-id: 29.94% }
    history: false
    timeout: 60s
    balance: round-robin # assumed

expect:
  - p99(users) < 380ms
