# yaml-language-server: $schema=../foretell.schema.json
#
# Prefetched messages are reserved for their consumer. With a prefetch of 50, the slow consumer holds half of the 100
# messages while the fast consumer is idle. In the same experiment, RabbitMQ 3.10.8 took 2.6 s with a prefetch of 50,
# 0.5 s with a prefetch of 10, and 0.05 to 0.24 s with a prefetch of 1.
#
#     foretell sweep scenarios/messaging/prefetch.yaml
#     foretell run scenarios/messaging/prefetch.yaml --set nodes.jobs.params.prefetch=50
name: A slow consumer and its prefetch
question: How long do 100 messages take if one of two consumers is slow?
duration: 3s
nodes:
  jobs:
    model: messaging/queue
    params: { like: rabbitmq, consumers: [slow, fast], prefetch: 1 }
  slow: { model: service, params: { threads: 1, operations: [compute 50ms] } }
  fast: { model: service, params: { threads: 1, operations: [compute 0.1ms] } }
network: { latency: 0.5ms }
clients:
  app: { target: jobs, arrivals: 'constant(10/s, batch=100)', maxOperations: 100, operations: { publish: 100% } }
expect:
  - lag(jobs) < 1s
report: [deliveries, dashboard]
sweep:
  prefetch:
    one: {}
    fifty: { nodes.jobs.params.prefetch: 50 }
    ten: { nodes.jobs.params.prefetch: 10 }
