/** The log and its consumers in a compiled run. Their models run unchanged, so that the rest of a pipeline can be compiled. */

import type { Lowering } from '../../../src/sim/compiled/index.js';
import { consumer } from '../consumer.js';
import { log } from '../log.js';

const TOPICS = ['partitions', 'topics', 'partitioner', 'eventAge', 'retention', 'retentionSize'];
const BATCHES = ['linger', 'batchSize', 'recordSize', 'throughput', 'batchCost', 'idempotence'];
const REPLICATION = ['replicas', 'requiredAcks', 'minInsyncReplicas', 'flushInterval', 'replicaLagTime'];
const ELECTIONS = ['heartbeat', 'nodeTimeout', 'uncleanElection', 'leaderRebalance', 'flaw'];

export const logLowering: Lowering = {
  model: log,
  params: () => ({ any: [TOPICS, BATCHES, REPLICATION, ELECTIONS].flat(), only: {} }),
  measures: ['batch-size', 'lost-writes', 'data-loss'],
  keepsCeiling: true,
};

const WORK = ['like', 'log', 'subscribe', 'operations', 'cores', 'threads', 'handlers', 'processBy'];
const QUEUE = [
  'queueLimit',
  'discipline',
  'keyWeights',
  'priorities',
  'lifoAfter',
  'codelTarget',
  'codelInterval',
  'shed',
];
const GROUP = ['assignor', 'staticMembership', 'sessionTimeout', 'heartbeat', 'heartbeats'];
const POLLS = [
  'maxPollInterval',
  'pollTimeoutFactor',
  'pollAfter',
  'maxPollRecords',
  'fetchMaxWait',
  'fetchAhead',
];
const OFFSETS = [
  'commitOffsets',
  'commitBy',
  'autoCommitInterval',
  'autoOffsetReset',
  'isolationLevel',
  'transactionTimeout',
];
const RETRIES = ['maxDeliveries', 'backoff', 'retryTopics', 'retryDelays', 'deadLetterTopic'];

export const consumerLowering: Lowering = {
  model: consumer,
  params: () => ({
    any: [WORK, QUEUE, GROUP, POLLS, OFFSETS, RETRIES].flat(),
    only: { idempotencyKeyTtl: 0 },
  }),
  measures: ['done', 'partition-lag', 'redelivered', 'rebalances', 'unassigned', 'blocked'],
};
