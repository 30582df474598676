# yaml-language-server: $schema=../foretell.schema.json
#
# One key gets 300 reads per second, expires after 3 s, and takes 100 ms to compute. After each expiry, every read
# starts its own fetch until the first fetch returns. A lock or single flight avoids the extra fetches, but the reads
# still wait. XFetch and refresh-ahead fetch the key before it expires. Jitter does not help with a single key; see
# expire-together.yaml.
#
#     foretell sweep scenarios/caching/stampede.yaml
name: A stampede on one key
question: A hot key expires every 3 s and takes 100 ms to fetch. What helps?
duration: 12s
warmUp: 1s
runs: 5
nodes:
  cache: { model: caching/cache, params: { upstream: db, ttl: 3s, start: cold } }
  db:
    model: service
    params: { kind: store, cores: 8, threads: 8, operations: [ compute lognormal(p50=100ms, p99=130ms) ] }
network: { latency: 0.25ms }
clients:
  users: { target: cache, arrivals: poisson(300/s), keys: uniform(1) }
expect:
  - availability(users) > 99%
observe:
  - p99(users) < 10ms
report: [ stampedes ]
sweep:
  protection:
    none: {}
    jitter of 20 %: { nodes.cache.params.jitter: 20% }
    lock: { nodes.cache.params.stampede: lock }
    single flight: { nodes.cache.params.stampede: single-flight }
    XFetch: { nodes.cache.params.stampede: xfetch }
    refresh-ahead: { nodes.cache.params.refreshAhead: 500ms }
