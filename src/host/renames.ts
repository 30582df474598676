/**
 * Every former name that scenario files still accept, with its current name.
 *
 * Using a former name prints a deprecation warning. Nothing else in the code knows these names.
 */
import type { Rename } from '../scenario/rename.js';

const PARTICIPANTS = ['transactions/ledger', 'transactions/stock', 'transactions/task'];
const CACHES = ['caching/cache', 'caching/service'];

/** Declares renamed parameters of these models. `names` maps each former name to the current name. */
const params = (models: string | readonly string[], names: Readonly<Record<string, string>>): Rename[] =>
  Object.entries(names).map(([from, to]) => ({ kind: 'param', models: [models].flat(), from, to }));

/** Declares renamed values of a parameter. `param` is the parameter's current name. */
const values = (model: string, param: string, names: Readonly<Record<string, string>>): Rename[] =>
  Object.entries(names).map(([from, to]) => ({ kind: 'value', models: [model], param, from, to }));

const measures = (model: string, names: Readonly<Record<string, string>>): Rename[] =>
  Object.entries(names).map(([from, to]) => ({ kind: 'measure', models: [model], from, to }));

const conditions = (names: Readonly<Record<string, string>>): Rename[] =>
  Object.entries(names).map(([from, to]) => ({ kind: 'condition', from, to }));

export const RENAMES: readonly Rename[] = [
  // Keys and keywords of scenario files
  { kind: 'key', from: 'judge', to: 'observe' },
  { kind: 'key', from: 'words', to: 'plugins' },
  { kind: 'moved', from: 'price.responseSize', to: 'responseSize' },
  { kind: 'value', models: [...CACHES, 'caching/http-proxy'], param: 'start', from: 'auto', to: 'warm' },
  { kind: 'step', from: 'answer', to: 'respond' },
  { kind: 'step', from: 'together', to: 'parallel' },
  { kind: 'fault', from: 'ask', to: 'request' },
  { kind: 'expectation', from: 'money-is-kept', to: 'money-conserved' },
  { kind: 'expectation', from: 'errors', to: 'error-rate' },
  { kind: 'keyword', field: 'fallback', from: 'ask', to: 'call' },
  { kind: 'keyword', field: 'balance', from: 'fewest-requests', to: 'least-connections' },
  { kind: 'keyword', field: 'balance', from: 'choices', to: 'power-of-d' },
  { kind: 'keyword', field: 'balance', from: 'latency', to: 'peak-ewma' },
  { kind: 'keyword', field: 'partition', from: 'majority', to: 'minority' },
  { kind: 'argument', field: 'limit', keyword: 'pool', from: 'queue', to: 'queueLimit' },
  { kind: 'argument', field: 'limit', keyword: 'pool', from: 'patience', to: 'queueTimeout' },
  { kind: 'argument', field: 'hedge', keyword: 'after', from: 'most', to: 'max' },
  { kind: 'argument', field: 'hedge', keyword: 'percentile', from: 'most', to: 'max' },
  { kind: 'argument', field: 'retry', keyword: 'on', from: 'most', to: 'max' },
  { kind: 'argument', field: 'eject', keyword: 'share', from: 'most', to: 'max' },
  { kind: 'argument', field: 'eject', keyword: 'outliers', from: 'most', to: 'max' },
  { kind: 'argument', field: 'transactions', keyword: 'transfer', from: 'most', to: 'max' },

  // Servers for programs
  { kind: 'model', from: 'databases/postgres', to: 'databases/postgres-server' },
  { kind: 'model', from: 'caching/redis', to: 'caching/redis-server' },

  // Consensus, replication and clocks
  ...params('consensus/raft', { members: 'initialMembers' }),
  ...params('replication/leader-follower', {
    timeout: 'electionTimeout',
    threshold: 'phiThreshold',
    collect: 'electionWait',
    laggardAfter: 'syncTimeout',
  }),
  ...['replication/leader-follower', 'database'].flatMap((model) =>
    measures(model, { rpo: 'lost-writes', rto: 'write-outage' }),
  ),
  ...params('replication/multi-leader', { stamps: 'timestamps' }),
  ...params('replication/leaderless', {
    versions: 'conflicts',
    answers: 'readResult',
    patience: 'replicaTimeout',
    grace: 'tombstoneTtl',
    send: 'sendTo',
  }),
  ...measures('replication/leaderless', {
    sees: 'visible',
    apart: 'divergent-reads',
    differ: 'divergent-keys',
  }),
  ...values('replication/leaderless', 'antiEntropy', { unlimited: 'none' }),
  ...values('replication/multi-leader', 'antiEntropy', { unlimited: 'none' }),
  ...measures('clocks/stamps', { off: 'offset' }),

  // Partitioning
  ...params('partitioning/sharded-store', {
    members: 'initialMembers',
    points: 'virtualNodes',
    goneAfter: 'nodeTimeout',
  }),
  ...measures('partitioning/sharded-store', { short: 'under-replicated', handed: 'forwarded' }),
  ...params('partitioning/placement', {
    algorithm: 'partitioner',
    points: 'virtualNodes',
    cached: 'cacheKeys',
    figures: 'metrics',
    above: 'maxImbalance',
  }),
  ...measures('partitioning/placement', { looks: 'probes' }),
  ...params('partitioning/shard', { servers: 'threads', memory: 'cacheKeys', remembered: 'cacheService' }),
  ...params('partitioning/hot-keys', {
    shards: 'upstream',
    algorithm: 'partitioner',
    points: 'virtualNodes',
    watched: 'topK',
  }),
  ...params('partitioning/tablets', { servers: 'upstream' }),
  ...values('partitioning/tablets', 'keyedBy', { asked: 'request' }),
  ...values('partitioning/tablets', 'splitAbove', { unlimited: 'none' }),
  ...params('partitioning/tenants', {
    workers: 'upstream',
    isolation: 'sharding',
    each: 'workersPerTenant',
    settled: 'measureFrom',
  }),
  ...measures('partitioning/tenants', { touched: 'affected' }),
  ...params('partitioning/secondary-index', { shards: 'upstream' }),

  // Queueing and examples
  ...params('queueing/station', { patience: 'queueTimeout', answer: 'reply' }),
  ...params('queueing/source', { targets: 'upstream', route: 'balance', operations: 'operationNames' }),
  ...params('queueing/dispatcher', { servers: 'upstream', policy: 'balance' }),
  ...values('queueing/dispatcher', 'balance', { 'least-outstanding': 'least-connections' }),
  ...params('queueing/fork-join', { leaves: 'upstream', need: 'quorum' }),
  ...values('queueing/fork-join', 'hedgeAfter', { unlimited: 'none' }),
  ...params('examples/station', { answer: 'reply' }),

  // Services and traffic
  ...params(['service', 'caching/service'], { queue: 'queueLimit' }),
  ...params('traffic/load-balancer', { servers: 'upstream', queue: 'queueScope', per: 'balancePer' }),
  ...values('traffic/load-balancer', 'balance', { 'least-time': 'peak-ewma' }),
  ...params('traffic/gateway', {
    servers: 'upstream',
    store: 'limiterStore',
    per: 'limitPer',
    delay: 'undelayedBurst',
    retryAfter: 'retryAfterHeader',
  }),

  // Scaling
  ...params('scaling/machine', { nodesPerMachine: 'maxPods' }),

  // Caching
  ...params(CACHES, {
    store: 'upstream',
    reads: 'cachedOperations',
    sets: 'setOperations',
    policy: 'eviction',
    writes: 'writePolicy',
    versions: 'versionStore',
  }),
  ...params('caching/http-proxy', {
    origin: 'upstream',
    cached: 'cachedOperations',
    policy: 'eviction',
    grace: 'staleWhileRevalidate',
    defaultTtl: 'ttl',
  }),
  ...params('caching/http-origin', { workers: 'threads', backend: 'upstream' }),

  // Transactions
  ...params('transactions/saga', { patience: 'stepDeadline', otherAmount: 'onKeyConflict' }),
  ...params(PARTICIPANTS, { servers: 'threads', refuses: 'rejectShare', keysKept: 'idempotencyKeyTtl' }),
  ...params('transactions/store', { timeout: 'waitTimeout' }),
  ...measures('transactions/store', { doubt: 'in-doubt' }),

  // Messaging
  { kind: 'model', from: 'messaging/database', to: 'database' },
  ...params('database', { to: 'upstream', batch: 'maxBatch' }),
  ...params('messaging/read-model', { of: 'upstream', patience: 'maxWait' }),
  ...values('messaging/read-model', 'whenBehind', { answer: 'read-stale', 'ask-database': 'read-database' }),
  ...params('messaging/queue', {
    maxLength: 'queueLimit',
    partitions: 'partitionHandling',
    lengthOf: 'queueLimitCounts',
    fanOut: 'copyPer',
    delay: 'deliveryDelay',
    measured: 'measuredOperations',
  }),

  // Features are now turned off with `none` instead of `unlimited`
  ...['service', 'caching/service', 'queueing/station'].flatMap((model) => [
    ...values(model, 'lifoAfter', { unlimited: 'none' }),
    ...values(model, 'codelTarget', { unlimited: 'none' }),
  ]),
  ...values('traffic/load-balancer', 'checkTimeout', { unlimited: 'none' }),
  ...values('messaging/queue', 'renewEvery', { unlimited: 'none' }),
  ...values('messaging/queue', 'electionAfterCrash', { unlimited: 'none' }),

  // Pauses before retries
  ...params('transactions/store', { resendAfter: 'backoff' }),
  ...params(['database', 'messaging/queue'], { retryDelay: 'backoff' }),
  ...params('messaging/queue', { retryFactor: 'backoffFactor', retryDelayMax: 'backoffMax' }),
  ...params(['queueing/station', 'transactions/saga', ...PARTICIPANTS], { retryAfter: 'randomBackoff' }),

  // Conditions under hunt.sometimes
  ...conditions({
    'a restart finds messages in the outbox': 'a new primary finds messages in the outbox',
    'another node than the one that asked is promoted': 'a node other than the candidate is promoted',
    'a claim has no majority': 'a candidate gets no majority',
    'a silent follower no longer counts': 'writes stop waiting for an unresponsive follower',
    'a node does not have yet what the session saw': 'a node is behind the session token',
    'a silent node is dropped from the chain': 'an unresponsive node is removed from the chain',
    'a read of a clean key is answered before the tail':
      'a node other than the tail serves a read of a clean key',
    'two members write the same key without knowing of each other':
      'two members write the same key concurrently',
    'an operation comes twice': 'a duplicate operation arrives',
    'members that compare find that one lacks something': 'anti-entropy finds missing operations',
    'a request comes twice and is done once': 'a duplicate request is applied only once',
    'an operation waits for another': 'an operation waits for its dependencies',
    'a write is lost to another': 'a write is lost in a conflict',
    'a write is lost to one that it had seen': 'a write is lost to a causally earlier write',
    'an operation is passed on': 'an operation is forwarded',
    'a read finds replicas apart': 'a read finds divergent replicas',
    'a quorum does not answer in time': 'a quorum does not respond in time',
    'a node stands in for a replica': 'a fallback node replaces a replica',
    'a node goes on from its last stamp': 'a node restarts from its last timestamp',
    'a message moves a clock on': 'a message advances a clock',
    'events share a time and are counted': 'the logical counter orders events with the same time',
    'a write waits for its stamp to be past': 'a write waits until its timestamp is in the past',
    'a change of members is completed': 'a membership change completes',
    'a change of members begins before the last one is complete':
      'a membership change begins before the previous one is complete',
    'a request is handed on by the old owner': 'the previous owner forwards a request',
    'a slot is given away while a request for it waits for the server':
      'a slot moves while a request for it is queued',
    'a request waits for a slot that is on its way': 'a request waits for a slot that is moving',
    'a read waits until the other holders have confirmed the view':
      'a read waits until the other replicas have confirmed the view',
    'a session that moved answers a retried request':
      'a retried request is deduplicated after its slot has moved',
    'an owner starts again in its own view': 'an owner restarts during its own view',
    'whoever is getting a copy crashes in the middle of it': 'a node crashes while it receives a copy',
    'a chunk of an earlier attempt comes late': 'a chunk of an earlier attempt arrives late',
    'a chunk comes again': 'a duplicate chunk arrives',
    'a view is proposed when another is decided already': 'a view is proposed after another has been decided',
    'a newcomer without whom nothing is committed is gone': 'a new replica fails and blocks commits',
    'a node that was gone is back': 'a node that was considered dead returns',
    'operations that were never committed are forgotten': 'uncommitted operations are discarded',
    'a new owner commits what it inherited': 'a new owner commits operations of the previous owner',
    'an owner that is gone is replaced': 'a failed owner is replaced',
    'a holder that is gone is left out': 'a failed replica is removed',
    'a key is found hot': 'a key is detected as hot',
    'a repeated request gets its first answer': 'a repeated request receives its original response',
    'a participant asks and learns of a commit': 'a participant learns of a commit by inquiring',
  }),
];
