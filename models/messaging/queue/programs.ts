/** The parameter values that model real brokers, taken from measurements and manuals. */
import type { Params } from './params.js';

type Defaults = Partial<Record<keyof Params, string | number | boolean>>;

const RABBITMQ = {
  prefetch: 'unlimited',
  visibilityTimeout: '30min',
  onTimeout: 'disconnect',
  checkEvery: '60s',
  lateAck: 'ignore',
  overflow: 'drop-head',
  retryDeadLetters: false,
  nodeTimeout: '60s',
  partitionHandling: 'ignore',
} satisfies Defaults;

export const PROGRAMS = {
  'rabbitmq@3.10': { ...RABBITMQ, dispatch: 'rotation', replication: 'mirrors', deliverEarly: true },
  'rabbitmq-quorum@3.10': {
    ...RABBITMQ,
    unlimitedPrefetch: 2000,
    requeue: 'back-unless-limited',
    softLimit: true,
    // Fitted to measurements: in a burst, a full queue accepted 182 to 400 publishes, and a partitioned leader was
    // replaced after 6 to 10 s.
    publishWindow: 256,
    electionTimeout: 'uniform(6s, 10s)',
    heartbeat: '1s',
    electionAfterCrash: 'uniform(100ms, 500ms)',
    connectTo: 'any',
    defect: 'deaf-publishers',
  },
  'nats-jetstream@2.9': {
    prefetch: 'unlimited',
    maxUnacked: 1000,
    visibilityTimeout: '30s',
    requeue: 'front',
    onDisconnect: 'wait',
    heartbeatTimeout: '6min',
    deduplicate: '2min',
    queueLimitCounts: 'all',
    overflow: 'drop-head',
    nodeTimeout: '6min',
    partitionHandling: 'ignore',
    electionTimeout: 'uniform(4s, 9s)',
    heartbeat: '1s',
    preVote: false,
    connectTo: 'any',
    defect: 'keeps-uncommitted',
  },
  'bullmq@6': {
    requeue: 'back',
    delayEnds: 'on-fetch',
    maxDeliveries: 1,
    visibilityTimeout: '30s',
    renewEvery: '15s',
    onTimeout: 'stall',
    maxStalls: 1,
    lateAck: 'ignore',
    onDisconnect: 'wait',
    replication: 'mirrors',
    confirm: 'memory',
    partitionHandling: 'autoheal',
  },
} satisfies Record<Exclude<Params['like'], 'none'>, Defaults>;
