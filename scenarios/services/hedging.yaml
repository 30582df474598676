# yaml-language-server: $schema=../foretell.schema.json
#
# Sending a hedged request after the p95 latency cuts the p99 from about 100 ms to 60 ms. The replicas are then 57 %
# busy instead of 54 %. If the slower request is cancelled, the p99 is 52 ms, and the replicas have less work than
# without hedging. Hedging after the median latency adds 50 % more load, and makes all requests slower. Hedging helps
# here because responses are slow at random. It does not help a request that is slow on every replica.
#
#     foretell sweep scenarios/services/hedging.yaml
name: Hedging after p95
question: How much does hedging after the p95 reduce tail latency, and what does it cost?
duration: 60s
warmUp: 2s
runs: 5
nodes:
  replicas:
    model: queueing/station
    count: 4
    params: { servers: 4, service: lognormal(p50=5ms, p99=100ms) }
network: { latency: 0.2ms }
clients:
  readers: { target: replicas, arrivals: poisson(750/s), operations: { request: 100% }, history: false }
expect:
  - p99(readers) < 150ms
  - utilisation(replicas) < 90%
sweep:
  hedge:
    never: {}
    after p50: { clients.readers.hedge: percentile(50%) }
    after p95: { clients.readers.hedge: percentile(95%) }
    after p95, cancelling: { clients.readers.hedge: percentile(95%), clients.readers.cancel: on-answer }
