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
  {
    names: ['debezium', 'cdc'],
    model: 'database',
    about:
      'Change data capture: each committed write is published to a log at least once. See docs/how-to/message-delivery.md.',
    approximation:
      'Debezium was not measured. The relay runs on the primary, and not in a separate process. The initial snapshot and the disk space that a replication slot retains are left out.',
    snippet: `db:
  model: database
  params: { outbox: cdc, upstream: changes }
changes:
  model: streaming/log
  count: 3`,
  },
  {
    names: ['elasticsearch', 'opensearch'],
    model: 'service',
    about:
      'A search index whose writes become searchable at the next refresh, by default after up to 1 s. A write ends when it is searchable, as with refresh=wait_for. See scenarios/messaging/search-refresh.yaml. For queries over many shards, use partitioning/secondary-index.',
    approximation:
      'These products were not measured. The index stores no documents. The interval begins with the first write after a refresh, so it matches a periodic refresh only if there are many writes in each interval. Merges and idle shards are left out.',
    snippet: `index:
  model: service
  params:
    kind: store
    operations:
      search: [ compute 10ms ]
      other: [ compute 1ms, 'batch(size=100000, wait=1s)': [ compute 20ms ] ]`,
  },
];
