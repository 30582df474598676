/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

export const products: readonly Product[] = [
  {
    names: ['kafka'],
    model: 'streaming/log',
    like: 'kafka',
    about: 'A Kafka cluster with one topic. Read it with streaming/consumer or streaming/processor.',
    approximation:
      'The brokers were not measured, so set throughput from your own benchmark. The controller never fails.',
    snippet: `kafka:
  model: streaming/log
  count: 3
  params:
    like: kafka
    partitions: 12
    minInsyncReplicas: 2`,
  },
  {
    names: ['consumer-group'],
    model: 'streaming/consumer',
    about: 'A Kafka consumer group. Each node runs the steps for the records of its partitions.',
    approximation: 'Without `like`, it follows no particular client library.',
    snippet: `consumers:
  model: streaming/consumer
  count: 3
  params:
    log: kafka
    operations: [ compute 10ms ]
kafka: { model: streaming/log, count: 3 }`,
  },
];
