/**
 * Every former name that scenario files and the command line still accept, with its current name.
 *
 * Using a former name prints a deprecation warning. Nothing else in the code knows these names.
 */
import type { Rename } from '../scenario/rename.js';

const PARTICIPANTS = ['transactions/ledger', 'transactions/stock', 'transactions/task'];
const CACHES = ['caching/cache', 'caching/service'];

/** Parameters of these models: the current name by former name. */
const params = (models: string | readonly string[], names: Readonly<Record<string, string>>): Rename[] =>
  Object.entries(names).map(([from, to]) => ({ kind: 'param', models: [models].flat(), from, to }));

/** Values of a parameter, which is given by its current name. */
const values = (model: string, param: string, names: Readonly<Record<string, string>>): Rename[] =>
  Object.entries(names).map(([from, to]) => ({ kind: 'value', models: [model], param, from, to }));

const measures = (model: string, names: Readonly<Record<string, string>>): Rename[] =>
  Object.entries(names).map(([from, to]) => ({ kind: 'measure', models: [model], from, to }));

const options = (command: string, names: Readonly<Record<string, string>>): Rename[] =>
  Object.entries(names).map(([from, to]) => ({ kind: 'option', commands: [command], from, to }));

export const RENAMES: readonly Rename[] = [
  // Keys and keywords of scenario files
  { kind: 'key', from: 'judge', to: 'observe' },
  { kind: 'key', from: 'words', to: 'plugins' },
  { kind: 'step', from: 'answer', to: 'respond' },
  { kind: 'fault', from: 'ask', to: 'request' },
  { kind: 'expectation', from: 'money-is-kept', to: 'money-conserved' },
  { kind: 'keyword', field: 'fallback', from: 'ask', to: 'call' },
  { kind: 'keyword', field: 'balance', from: 'fewest-requests', to: 'least-connections' },
  { kind: 'keyword', field: 'balance', from: 'choices', to: 'power-of-d' },
  { kind: 'keyword', field: 'balance', from: 'latency', to: 'peak-ewma' },
  { kind: 'keyword', field: 'partition', from: 'majority', to: 'minority' },
  { kind: 'argument', field: 'limit', keyword: 'pool', from: 'queue', to: 'queueLimit' },
  { kind: 'argument', field: 'limit', keyword: 'pool', from: 'patience', to: 'queueTimeout' },

  // Consensus, replication and clocks
  ...params('consensus/raft', { members: 'initialMembers' }),
  ...params('replication/leader-follower', {
    timeout: 'electionTimeout',
    threshold: 'phiThreshold',
    collect: 'electionWait',
    laggardAfter: 'syncTimeout',
  }),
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
  }),
  ...params('caching/http-origin', { workers: 'threads', backend: 'upstream' }),

  // Transactions
  ...params('transactions/saga', { patience: 'stepDeadline', otherAmount: 'onKeyConflict' }),
  ...params(PARTICIPANTS, { servers: 'threads', refuses: 'rejectShare', keysKept: 'idempotencyKeyTtl' }),
  ...params('transactions/store', { timeout: 'waitTimeout' }),
  ...measures('transactions/store', { doubt: 'in-doubt' }),

  // Messaging
  ...params('messaging/database', { to: 'upstream', batch: 'maxBatch' }),
  ...params('messaging/read-model', { of: 'upstream', patience: 'maxWait' }),
  ...values('messaging/read-model', 'whenBehind', { answer: 'read-stale', 'ask-database': 'read-database' }),
  ...params('messaging/queue', {
    maxLength: 'queueLimit',
    lengthOf: 'queueLimitCounts',
    fanOut: 'copyPer',
    delay: 'deliveryDelay',
    measured: 'measuredOperations',
  }),

  // `none` turns a feature off
  ...['service', 'caching/service', 'queueing/station'].flatMap((model) => [
    ...values(model, 'lifoAfter', { unlimited: 'none' }),
    ...values(model, 'codelTarget', { unlimited: 'none' }),
  ]),
  ...values('traffic/load-balancer', 'checkTimeout', { unlimited: 'none' }),
  ...values('messaging/queue', 'renewEvery', { unlimited: 'none' }),
  ...values('messaging/queue', 'electionAfterCrash', { unlimited: 'none' }),

  // Pauses before retries
  ...params(['replication/multi-leader', 'transactions/store'], { resendAfter: 'backoff' }),
  ...params(['messaging/database', 'messaging/queue'], { retryDelay: 'backoff' }),
  ...params('messaging/queue', { retryFactor: 'backoffFactor', retryDelayMax: 'backoffMax' }),
  ...params(['queueing/station', 'transactions/saga', ...PARTICIPANTS], { retryAfter: 'randomBackoff' }),

  // Options of commands
  ...options('hunt', { '--seeds': '--runs' }),
  ...options('worker', { '--redis': '--on' }),
  ...options('open', { '--to': '--out' }),
  ...options('cache', { '--policy': '--eviction' }),
  ...options('partition', { '--points': '--virtual-nodes' }),
  ...options('theory', { '--patience': '--queue-timeout' }),
  ...options('check', {
    '--model': '--object',
    '--checker': '--expect',
    '--guarantee': '--expect',
    '--consistency-models': '--expect',
    '--bound': '--expect',
  }),
];
