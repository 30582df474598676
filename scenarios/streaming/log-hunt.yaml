# yaml-language-server: $schema=../foretell.schema.json
#
# The settings are safe, and the timeouts are short so that a run has many elections. To hunt for a historic defect,
# set the parameter flaw to kip-101, kip-279 or kip-966; see docs/components/kafka.md.
name: A partitioned log, hunted
question: Does the log keep every acknowledged record under all faults?
duration: 3s
nodes:
  kafka:
    model: streaming/log
    count: 3
    params:
      partitions: 3
      requiredAcks: all
      minInsyncReplicas: 2
      flushInterval: 1s
      linger: 1ms
      heartbeat: 40ms
      nodeTimeout: 120ms
      replicaLagTime: 200ms
      leaderRebalance: 250ms
      flaw: none
network:
  latency: lognormal(p50=1ms, p99=8ms)
clients:
  producers:
    count: 5
    target: kafka
    arrivals: poisson(100/s)
    operations: { publish: 100% }
    keys: uniform(20)
    timeout: 100ms
    attempts: 3
expect:
  - invariant(kafka)
