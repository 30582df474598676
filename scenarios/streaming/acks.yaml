# yaml-language-server: $schema=../foretell.schema.json
#
# With requiredAcks: 1, the leader acknowledges a record before its followers have it. The records that are on their way when
# the leader crashes are lost, although they were acknowledged. With requiredAcks: all, none is lost.
#
# EXPECTED: fail
name: Acknowledgement by the leader alone
question: Are acknowledged records lost when the leader crashes?
duration: 8s
nodes:
  kafka:
    model: streaming/log
    count: 3
    params: { requiredAcks: 1, minInsyncReplicas: 2, linger: 1ms, heartbeat: 500ms, nodeTimeout: 2s }
network:
  latency: lognormal(p50=2ms, p99=10ms)
clients:
  producers:
    target: kafka
    arrivals: poisson(1000/s)
    operations: { publish: 100% }
faults:
  - { at: 2s, crash: leader(kafka), for: 4s }
expect:
  - invariant(kafka.acknowledged-records-kept)
