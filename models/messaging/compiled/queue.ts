/** The queue in a compiled run. A cluster, and a broker that a fault may affect, run unchanged. */

import { isEmpty, type LoweredGroup, type Lowering } from '../../../src/sim/compiled/index.js';
import { isPlainLag } from '../plugin/observer.js';
import { publish } from '../plugin/publish.js';
import { monitor } from '../queue/measures.js';
import { start } from '../queue/node.js';
import type { Publish } from '../queue/types.js';
import { queue } from '../queue.js';
import { Broker } from './broker.js';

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
const undisturbed: LoweredGroup = {
  behaviourOf: (server) => new Broker(server),
  init({ node }) {
    const state = start(node.ctx);
    state.journal.isKept = false;
    return state;
  },
  monitor: (group) => monitor(group, false),
  after: ({ behaviour }) => (behaviour as Broker).catchUp(),
  on: { request: ({ behaviour }, request: Publish) => (behaviour as Broker).requested(request) },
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
  // A soft limit needs Raft even on one node.
  lower: ({ softLimit }, { count, isDisturbed }) =>
    count > 1 || isDisturbed || softLimit ? undefined : undisturbed,
};
