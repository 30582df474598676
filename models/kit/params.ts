/**
 * Definitions of the parameters that several families use, so that one name has one meaning.
 *
 * Each definition fixes the parameter's type and the first sentence of its description. A model supplies the default
 * value, and the options if the parameter is a choice. It can extend the description through `more`, which must not end
 * with a full stop. If the feature can be turned off, the model wraps the result in `orNone`.
 */
import {
  asFact,
  CORES_FACT,
  change,
  choice,
  count,
  delay,
  delays,
  duration,
  flag,
  type Given,
  names,
  nodes,
  ratio,
  size,
  structured,
  withChanges,
} from '../../src/model/index.js';
import { formerly } from './former.js';

type Limit = { readonly unlimited?: boolean };
type Range = Limit & { readonly min?: number; readonly max?: number };

const UNLIMITED = { unlimited: true };

const describe = (first: string, more?: string) => (more === undefined ? first : `${first}. ${more}`);

const sharedCount =
  (first: string, range: Range = {}) =>
  (byDefault: number | 'unlimited' | 'none', more?: string, ownRange?: Range) =>
    count(byDefault, describe(first, more), { ...range, ...ownRange });

const sharedDuration =
  (first: string) =>
  <const D extends string>(byDefault: D, more?: string, limit?: Limit) =>
    duration(byDefault, describe(first, more), limit);

const sharedDelay =
  (first: string, limit?: Limit) =>
  <const D extends string>(byDefault: D, more?: string) =>
    delay(byDefault, describe(first, more), limit);

const sharedChoice =
  (first: string) =>
  <const O extends readonly string[]>(options: O, byDefault: O[number], more?: string) =>
    choice(options, byDefault, describe(first, more));

const SERVICE = 'Service time of a request';

export const shared = {
  // Serving requests
  threads: sharedCount('Maximum number of requests that a node processes concurrently (its workers)', {
    min: 1,
    ...UNLIMITED,
  }),
  cores: (byDefault: number | 'unlimited', more?: string, range?: Range) =>
    asFact(
      count(byDefault, describe('Number of processor cores (vCPUs) of each node', more), {
        min: 1,
        ...UNLIMITED,
        ...range,
      }),
      CORES_FACT,
    ),
  servers: sharedCount('Number of servers, each of which serves one request at a time', { min: 1 }),
  reply: () => flag(true, 'Whether the sender receives a response'),
  queueLimit: sharedCount('Maximum number of requests that can wait in the queue', { min: 0, ...UNLIMITED }),
  queueTimeout: sharedDelay('Maximum time that a request waits in the queue', UNLIMITED),
  discipline: sharedChoice('Order in which waiting requests are served'),
  keyWeights: () =>
    structured(
      'Number of turns per round for each key of a class, such as `{ gold: 4 }`, if `discipline` is `fair`. Keys of unlisted classes have the weight 1',
      readWeights,
      'mapping from key class to number',
    ),
  priorities: (more?: string) =>
    names(describe('Operations in order of priority, highest first; unlisted operations come last', more)),
  service: sharedDelay(SERVICE),
  /** The parameter `service` of a model that accepts a different time for each operation. */
  serviceByOperation: <const D extends string>(byDefault: D, more?: string) =>
    delays(byDefault, describe(SERVICE, more)),
  servicePerItem: () =>
    delays(
      '0ms',
      'Service time that is added to `service` for each item of a request. A bulk call from a `batch` step has one item for each request in the batch, and any other request has one item',
    ),

  // Calling other nodes
  upstream: (more?: string) => nodes(describe('Node groups that this model sends requests to', more)),
  timeout: sharedDuration('Maximum time to wait for the response to a request'),
  attempts: sharedCount('Maximum number of attempts for an upstream request, including the first', {
    min: 1,
  }),
  randomBackoff: sharedDelay('Delay before a request is retried, given as a fixed time or a distribution'),
  backoff: sharedDuration('Delay before an unacknowledged message is sent again'),
  balance: sharedChoice('Algorithm that selects the upstream node for a request'),
  choices: sharedCount('Number of random nodes that the power-of-d algorithm compares for each request', {
    min: 1,
  }),

  // Replication and failure detection
  heartbeat: sharedDuration('Interval between heartbeats'),
  electionTimeout: sharedDelay(
    'Time without a message from the leader after which a follower starts an election',
  ),
  nodeTimeout: sharedDuration(
    'Time after the last message from a node at which that node is considered dead',
  ),
  detector: sharedChoice('How a node detects that another node has failed'),
  phiThreshold: () =>
    count(
      8,
      'Value of phi at which a silent node is considered dead. With normally distributed heartbeat intervals, the probability of a false suspicion is 10^-phi (Hayashibara et al., §4.3)',
      { min: 1, max: 16 },
    ),
  replicas: sharedCount('Number of nodes that store each key', { min: 1 }),
  zoneAware: () =>
    formerly(
      flag(
        true,
        'Whether the replicas of a key are spread over the zones that the nodes are in, like rack awareness in Kafka and Cassandra',
      ),
      false,
      '0.5.0',
    ),
  replication: sharedChoice('How writes are replicated'),
  reads: sharedChoice('How reads are served'),
  conflicts: sharedChoice('How concurrent writes to the same key are resolved'),
  maxBatch: sharedCount('Maximum number of entries that are sent in one batch', { min: 1 }),
  initialMembers: sharedCount('Number of nodes that are members of the cluster when the run starts'),
  lease: sharedDuration('Duration of a lease'),
  antiEntropy: sharedDuration(
    'Interval at which a node compares its data with a random peer and repairs differences',
  ),
  driftBound: <const D extends string>(byDefault: D, more?: string) =>
    ratio(byDefault, describe('Assumed upper bound on the drift rate of any clock', more)),

  // Storing and caching data
  partitioner: sharedChoice('Algorithm that assigns keys to nodes'),
  virtualNodes: sharedCount('Number of virtual nodes of each member on the hash ring', {
    min: 1,
    max: 10_000,
  }),
  cacheKeys: sharedCount('Number of keys that the cache holds', { min: 0 }),
  window: sharedDuration('Length of the time window in which requests are counted'),
  failback: sharedDuration('Time for which a recovered server must be healthy before it is used again'),
  ttl: sharedDuration('Time to live of an entry'),
  valueSize: <const D extends string>(byDefault: D, more?: string) =>
    size(byDefault, describe('Size of a stored value', more)),

  fencing: (byDefault: boolean, more: string) =>
    flag(byDefault, describe('Whether requests from a node that has been replaced are rejected', more)),

  like: sharedChoice('Real program whose defaults and behaviour the model reproduces'),
};

/**
 * Declares that a search leaves these parameters alone. They are facts about the work, the environment or the product, or
 * they define what is measured, or only a proposal of the family can change them.
 */
export const noChanges = <K extends string>(...params: readonly K[]) =>
  Object.fromEntries(params.map((name) => [name, []])) as Record<K, never[]>;

export const IF_STATED = { ifStated: true };

/** Rare heartbeats delay retransmissions and cause false suspicions. */
export const HEARTBEAT_CHANGES = [change.less(['faults', 'errors', 'latency'], IF_STATED)];

/** The change to a setting that delays the reaction to a failed node. */
export const FASTER_DETECTION = change.less('faults', { givesUp: 'tolerance of short pauses' });

/** The changes to a failure detector, which can be too slow or too suspicious. */
export const FAILURE_TIMEOUT_CHANGES = [
  FASTER_DETECTION,
  change.more('errors', { givesUp: 'fast detection of failures' }),
];

export const FASTER_FAILOVER = {
  ...FASTER_DETECTION,
  givesUp:
    'tolerance of short pauses, which then cause a failover; writes that were not yet replicated are lost in it',
};

export const SHORTER_QUEUE = change.less(['faults', 'retries', 'collapse'], {
  start: 100,
  reach: 10,
  shedsLoad: true,
  givesUp: 'requests that find the queue full',
});

/** A short queue rejects bursts, and a long queue keeps a server busy with requests that have timed out. */
export const QUEUE_LIMIT_CHANGES = [change.more('errors', { start: 10 }), SHORTER_QUEUE];

/** The thread pool of a server and its queue, which is unlimited by default. */
export const serverParams = (threads: number | 'unlimited' = 'unlimited') =>
  withChanges(
    {
      threads: shared.threads(threads),
      queueLimit: shared.queueLimit('unlimited', 'Requests that arrive at a full queue are rejected'),
    },
    {
      threads: [change.limit('threads'), { ...SHORTER_QUEUE, start: 50, with: { queueLimit: 20 } }],
      queueLimit: QUEUE_LIMIT_CHANGES,
    },
  );

/** The parameters `upstream` and `timeout` of a proxy. `more` extends the description of `upstream`. */
export const upstreamParams = <const D extends string>(timeout: D, more?: string) =>
  withChanges(
    {
      upstream: shared.upstream(more),
      timeout: shared.timeout(timeout, undefined, UNLIMITED),
    },
    {
      timeout: [
        change.more('errors'),
        change.less('faults', { start: '10s', reach: '100ms', givesUp: 'slow responses' }),
      ],
    },
  );

function readWeights(given: Given): Readonly<Record<string, number>> {
  const weightOf = (value: Given) =>
    typeof value.json === 'number' && value.json > 0 && value.json < Infinity
      ? value.json
      : value.fail('a number above 0');
  return Object.fromEntries(given.byKeyClass().map(([name, value]) => [name, weightOf(value)]));
}
