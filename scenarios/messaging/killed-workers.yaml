# yaml-language-server: $schema=../foretell.schema.json
#
# A job charges a card and then renders a receipt; deployments kill workers in between. RabbitMQ sees the connection
# close and redelivers at once. NATS waits 30 s, and BullMQ 30 to 60 s. All of them charge the card again.
# With ack: auto nothing is done twice, and jobs are lost instead. outbox.yaml shows an inbox, which avoids both.
#
#     foretell sweep scenarios/messaging/killed-workers.yaml
name: Workers killed in the middle of a job
question: Is the job of a killed worker lost, done twice, or late?
duration: 120s
nodes:
  jobs:
    model: messaging/queue
    params: { like: rabbitmq, consumers: workers, prefetch: 1 }
  workers:
    model: service
    count: 4
    params: { threads: 1, operations: [call payments.charge, compute uniform(1s, 2s)] }
  payments: { model: service, params: { operations: [wait 20ms] } }
network: { latency: 0.5ms }
clients:
  app: { target: jobs, arrivals: constant(2/s), operations: { publish: 100% } }
faults:
  - { at: 10s, for: 2s, crash: workers/1 }
  - { at: 15s, for: 2s, crash: workers/2 }
  - { at: 20s, for: 2s, crash: workers/3 }
  - { at: 25s, for: 2s, crash: workers/4 }
expect:
  - at-least-once(jobs)
  - lag(jobs) < 10s
observe:
  - no-duplicates(workers)
sweep:
  broker:
    RabbitMQ: {}
    RabbitMQ, automatic ack: { nodes.jobs.params.ack: auto }
    NATS JetStream: { nodes.jobs.params.like: nats-jetstream }
    BullMQ: { nodes.jobs.params.like: bullmq }
    NATS JetStream, ack wait 5 s: { nodes.jobs.params.like: nats-jetstream, nodes.jobs.params.visibilityTimeout: 5s }
