# yaml-language-server: $schema=../foretell.schema.json
#
# A metrics server keeps every active time series in memory. Here a key stands for one value of a label, with the 100 series of
# its histograms. Prometheus was measured at 2.6 kB of resident memory per series, so a key takes 260 kB. A series is dropped a
# minute after its last sample. Prometheus keeps it longer, so there a lower rate of new users has the same effect.
#
# The 200 routes need 52 MB. At 30 s, a release adds a label with the user id. Of 20,000 users, 20,000 × (1 − e^−0.3) = 5,184 are
# active within a minute, which needs another 1.35 GB. The server is killed at 3,324 keys. A budget of 2,500 keys keeps it
# running, and drops the samples of new series.
#
#     foretell sweep scenarios/capacity/label-cardinality.yaml
name: A user id in a metric label
question: What does a user id in a label cost?
duration: 3min
nodes:
  metrics:
    model: caching/cache
    resources: { limits: { memory: 1Gi } }
    runtime: { memory: { base: 200Mi, perEntry: 260k } }
    # This policy frees expired entries, and refuses new keys at the capacity.
    params: { start: cold, ttl: 1min, capacity: 2500, eviction: redis-noeviction }
clients:
  routes: { target: metrics, arrivals: poisson(20/s), operations: { write: 100% }, keys: uniform(200) }
  users: { target: metrics, from: 30s, arrivals: poisson(100/s), operations: { write: 100% }, keys: uniform(20k) }
expect:
  - restarts(metrics) <= 0
observe:
  - memory(metrics) < 900Mi
  - series(metrics, refused, rate) < 1/s
sweep:
  nodes.metrics.params.capacity: [ unlimited, 2500 ]
