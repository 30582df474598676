# yaml-language-server: $schema=../foretell.schema.json
#
# TEXT
name: Hedging after p95
question: How much does a second request after the p95 shorten the tail, and what does it cost?
duration: 40s
warmUp: 2s
runs: 5
nodes:
  replicas:
    model: queueing/station
    count: 4
    params: { servers: 4, service: lognormal(p50=5ms, p99=100ms) }
network: { latency: 0.2ms }
clients:
  readers: { target: replicas, arrivals: poisson(750/s), operations: { request: 100% }, balance: round-robin, history: false }
expect:
  - p99(readers) < 150ms
  - utilisation(replicas) < 90%
sweep:
  second request:
    never: {}
    after p50: { clients.readers.hedge: percentile(50%) }
    after p95: { clients.readers.hedge: percentile(95%) }
    after p95, loser cancelled: { clients.readers.hedge: percentile(95%), clients.readers.cancel: on-answer }
