/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

const WORKER = `worker:
  model: service
  count: 3
  params:
    threads: 1
    operations: [ wait exponential(50ms) ]`;

const RABBITMQ =
  'Version 3.10 was measured. The differences of version 4 follow its documentation, and were not measured.';

export const products: readonly Product[] = [
  {
    names: ['rabbitmq'],
    model: 'messaging/queue',
    like: 'rabbitmq',
    about:
      'A RabbitMQ classic queue with consumers. With several nodes, "rabbitmq" without a version means a quorum queue.',
    approximation: RABBITMQ,
    snippet: `jobs:
  model: messaging/queue
  params:
    like: rabbitmq
    consumers: worker
    prefetch: 10
${WORKER}`,
  },
  {
    names: ['rabbitmq-quorum'],
    model: 'messaging/queue',
    like: 'rabbitmq-quorum',
    about: 'A RabbitMQ quorum queue with consumers.',
    approximation: RABBITMQ,
    snippet: `jobs:
  model: messaging/queue
  count: 3
  params: { like: rabbitmq-quorum, consumers: worker, prefetch: 10 }
${WORKER}`,
  },
  {
    names: ['nats', 'jetstream', 'nats-jetstream'],
    model: 'messaging/queue',
    like: 'nats-jetstream',
    about: 'A NATS JetStream work queue with consumers.',
    snippet: `jobs:
  model: messaging/queue
  params:
    like: nats-jetstream
    consumers: worker
${WORKER}`,
  },
  {
    names: ['bullmq'],
    model: 'messaging/queue',
    like: 'bullmq',
    about: 'A BullMQ queue with workers.',
    snippet: `jobs:
  model: messaging/queue
  params:
    like: bullmq
    consumers: worker
${WORKER}`,
  },
  {
    names: ['sqs'],
    model: 'messaging/queue',
    like: 'sqs',
    about: 'An Amazon SQS standard queue: a message is delivered again when its visibility timeout expires.',
    approximation:
      'SQS was not measured, and its defaults follow its documentation. The model does not reproduce the occasional duplicates and reordering of standard queues.',
    snippet: `jobs:
  model: messaging/queue
  params:
    like: sqs
    consumers: worker
${WORKER}`,
  },
  {
    names: ['debezium', 'cdc'],
    model: 'database',
    about:
      'Change data capture: each committed write is published to a log at least once. See docs/components/queues.md.',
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
