# Command: run
# Answer: FAIL
# Because: 56Mi / 2600 = 22585 series fit; 30000(1 - exp(-100t/30000)) reaches it at 419s.
nodes:
  metrics:
    model: caching/cache
    resources: { limits: { memory: 256Mi } }
    runtime: { memory: { base: 200Mi, perEntry: 2600 } }
    params: { start: cold, ttl: 2h, capacity: unlimited, eviction: redis-noeviction }
clients:
  pods: { target: metrics, arrivals: poisson(100/s), keys: uniform(30k), operations: { write: 100% } }
expect:
  - restarts(metrics) <= 0
