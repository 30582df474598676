/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

const WORKER = `worker:
  model: service
  count: 3
  params:
    threads: 1
    operations: [ wait exponential(50ms) ]`;

export const products: readonly Product[] = [
  {
    names: ['rabbitmq'],
    guesses: ['mq', 'message-queue', 'job-queue', 'broker', 'topic', 'pubsub'],
    model: 'messaging/queue',
    about:
      'A RabbitMQ classic queue with consumers. For a quorum queue, use like: rabbitmq-quorum and count: 3.',
    snippet: `jobs:
  model: messaging/queue
  params:
    like: rabbitmq@3.10
    consumers: worker
    prefetch: 10
${WORKER}`,
  },
  {
    names: ['nats', 'jetstream'],
    model: 'messaging/queue',
    about: 'A NATS JetStream work queue with consumers.',
    snippet: `jobs:
  model: messaging/queue
  params:
    like: nats-jetstream@2.9
    consumers: worker
${WORKER}`,
  },
  {
    names: ['bullmq'],
    model: 'messaging/queue',
    about: 'A BullMQ queue with workers.',
    snippet: `jobs:
  model: messaging/queue
  params:
    like: bullmq@6
    consumers: worker
${WORKER}`,
  },
  {
    names: ['sqs'],
    model: 'messaging/queue',
    about: 'An Amazon SQS standard queue: a message is delivered again when its visibility timeout expires.',
    approximation:
      'SQS was not measured, so the parameter "like" has no preset for it. The model does not reproduce the occasional duplicates and reordering of standard queues.',
    snippet: `jobs:
  model: messaging/queue
  params:
    consumers: worker
    visibilityTimeout: 30s
    onFailure: ignore
    onDisconnect: wait
${WORKER}`,
  },
];
