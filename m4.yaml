
duration: 12s
warmUp: 0s
nodes:
  kafka:
    model: streaming/log
    count: 3
    params: { requiredAcks: all, linger: 1ms, heartbeat: 40ms, nodeTimeout: 120ms, replicaLagTime: 200ms, flushInterval: 1s, uncleanElection: true, retention: 1s }
network:
  latency: lognormal(p50=2ms, p99=20ms)
clients:
  producers: { count: 3, target: kafka, arrivals: poisson(100/s), operations: { publish: 100% }, timeout: 100ms, attempts: 3 }
faults:
  - { at: 2s, pause: leader(kafka), for: 1s }
  - { at: 3.5s, crash: leader(kafka), for: 500ms }
  - { at: 4.3s, crash: leader(kafka), for: 500ms }
  - { at: 5.5s, crash: kafka, for: 300ms }
  - { at: 7s, crash: leader(kafka), for: 500ms }
  - { at: 8s, crash: leader(kafka), for: 500ms }
expect: [ invariant(kafka.acknowledged-records-kept) ]