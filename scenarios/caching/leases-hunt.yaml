# yaml-language-server: $schema=../foretell.schema.json
#
# The cache is sharded and replicated. It uses leases, and invalidates a key before it acknowledges a write. The system
# is small and runs are short, so that a hunt can try many seeds.
name: A cache with leases in front of Raft, hunted
question: Does any read through the cache miss an acknowledged write?
duration: 2s
nodes:
  cache:
    model: caching/cache
    count: 3
    params: { upstream: db, leases: true, replicas: 2, ttl: 200ms, lockTimeout: 100ms }
    calls: { db: { timeout: 150ms, attempts: 2, balance: sticky }, cache: { timeout: 100ms } }
  db: { model: consensus/raft, count: 3 }
network:
  latency: lognormal(p50=1ms, p99=40ms)
  duplicate: 1%
clients:
  app:
    count: 4
    target: cache
    balance: random
    from: 300ms
    arrivals: poisson(100/s)
    operations: { read: 70%, write: 25%, cas: 5% }
    keys: uniform(2)
    timeout: 300ms
    attempts: 2
expect:
  - staleness(app) <= 0 versions
  - read-your-writes(app)
hunt:
  # Cache races occur only with concurrent clients and a few slow messages.
  network: as-is
  workload: as-is
  kinds: [partition, hold, hold-next, drop-next, crash, restart, pause, slow, fail, delay, degrade, clock]
  vary:
    nodes.cache.params.stampede: [none, lock, single-flight, xfetch]
    nodes.cache.params.writePolicy: [around, through]
    nodes.cache.params.replicas: [1, 2]
    nodes.cache.params.refreshAhead: [0s, 180ms]
