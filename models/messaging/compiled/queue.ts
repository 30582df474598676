/**
 * The queue in a compiled run. The broker is a large state machine with a journal, and runs unchanged. Its publishers and its
 * consumers are compiled.
 */

import { isEmpty, type Lowering } from '../../../src/sim/compiled/index.js';
import { isPlainLag } from '../plugin/observer.js';
import { publish } from '../plugin/publish.js';
import { monitor } from '../queue/measures.js';
import { start } from '../queue/node.js';
import { queue } from '../queue.js';

const CONSUMERS = ['consumers', 'subscribers', 'copyPer', 'dispatch', 'pull', 'heartbeatTimeout'];
const PREFETCH = ['prefetch', 'prefetchByGroup', 'unlimitedPrefetch', 'maxUnacked', 'maxUnackedPerKey'];
const ACKS = ['ack', 'onFailure', 'lateAck', 'onDisconnect', 'measuredOperations'];
const RETRIES = ['requeue', 'backoff', 'backoffFactor', 'backoffMax', 'maxDeliveries', 'retryFor'];
const TIMEOUTS = ['visibilityTimeout', 'visibilityTimeouts', 'renewEvery', 'onTimeout', 'checkEvery'];
const ORDER = ['ordering', 'discipline', 'keyWeights', 'deliveryDelay', 'delayEnds'];
const DEATHS = ['ttl', 'messageTtl', 'maxStalls', 'deadLetters', 'retryDeadLetters'];
const LIMITS = ['queueLimit', 'queueLimitCounts', 'overflow', 'softLimit', 'publishWindow'];
const STORAGE = ['like', 'deduplicate', 'deduplicateBy', 'confirm', 'deliverEarly', 'snapshotEvery'];
const CLUSTER = ['replication', 'nodeTimeout', 'partitionHandling', 'connectTo', 'defect'];
const ELECTIONS = ['electionTimeout', 'heartbeat', 'preVote', 'electionAfterCrash'];

/** One node that never restarts cannot lose a message, and never reads its journal. */
const withoutRestarts: Partial<typeof queue> = {
  init(_durable, ctx) {
    const state = start(ctx);
    state.journal.isKept = false;
    return state;
  },
  monitor: (group) => monitor(group, false),
};

export const queueLowering: Lowering = {
  model: queue,
  params: () => ({
    any: [
      CONSUMERS,
      PREFETCH,
      ACKS,
      RETRIES,
      TIMEOUTS,
      ORDER,
      DEATHS,
      LIMITS,
      STORAGE,
      CLUSTER,
      ELECTIONS,
    ].flat(),
    // A compiled consumer would not pass the priority of a message on.
    only: { priorities: isEmpty },
  }),
  measures: ['done', 'wait', 'length', 'redelivered'],
  calls: [publish.name],
  acceptsExpectation: isPlainLag,
  shorten: ({ count, isDisturbed }) => (count > 1 || isDisturbed ? undefined : withoutRestarts),
};
