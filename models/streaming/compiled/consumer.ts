/** The consumers of a log in a compiled run. Their model runs unchanged, so that the rest of a pipeline can be compiled. */

import type { Lowering } from '../../../src/sim/compiled/index.js';
import { consumer } from '../consumer.js';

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
