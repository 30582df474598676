/** The parameters of a consumer, and the presets for the client libraries that were measured. */
import {
  type AppliesWhen,
  change,
  choice,
  count,
  duration,
  durations,
  flag,
  type Given,
  limitsDeliveries,
  type NamedGroup,
  nodes,
  type ParamsOf,
  structured,
  subscribes,
  withChanges,
} from '../../../src/model/index.js';
import { FAILURE_TIMEOUT_CHANGES, IF_STATED, noChanges, shared } from '../../kit/params.js';
import { rule } from '../../kit/rule.js';
import { checkService, serviceParams } from '../../kit/service.js';
import { type Params as LogParams, topicsOf } from '../log/params.js';

/** Reads a topic name. The topic must exist in the node group that the parameter `log` names. */
function readTopic(given: Given): string {
  const log = given.group(given.param('log').items()[0]?.text() ?? given.fail('the parameter log as well'));
  if (log.model !== 'streaming/log') return given.text();
  const topics = topicsOf(log.params() as LogParams).map(({ name }) => name);
  return topics.includes(given.text())
    ? given.text()
    : given.failChoice(`a topic of ${log.name}`, given.text(), topics);
}

const readTopics = (given: Given): readonly string[] =>
  given.items().length === 0 ? given.fail('at least one topic') : [...new Set(given.items().map(readTopic))];

/** The largest size of a `batch` step. */
const CONCURRENT_RECORDS_MAX = 100_000;

const LIBRDKAFKA = {
  autoOffsetReset: 'latest',
  maxPollRecords: 10_000,
  commitBy: 'timer',
  commitOffsets: 'before-work',
  fetchAhead: 'one-queue',
  isolationLevel: 'read-committed',
};

export const CLIENTS = {
  'librdkafka@2.14': LIBRDKAFKA,
  'librdkafka-flowing@2.14': { ...LIBRDKAFKA, pollAfter: 'record', commitOffsets: 'on-fetch' },
  'librdkafka-promise@2.14': {
    ...LIBRDKAFKA,
    pollAfter: 'record',
    commitOffsets: 'after-work',
    pollTimeoutFactor: 2,
  },
  'kafkajs@2.2': {
    autoOffsetReset: 'latest',
    maxPollRecords: 10_000,
    pollAfter: 'record',
    assignor: 'round-robin',
    heartbeats: 'between-records',
    sessionTimeout: '30s',
    maxPollInterval: '60s',
    fetchMaxWait: '5s',
    fetchAhead: 'by-broker',
    isolationLevel: 'read-committed',
  },
};

const definitions = {
  like: shared.like(
    ['none', 'librdkafka@2.14', 'librdkafka-flowing@2.14', 'librdkafka-promise@2.14', 'kafkajs@2.2'],
    'none',
    'The presets for librdkafka are the three styles of @confluentinc/kafka-javascript: consume(1) in a loop, data events, and eachMessage',
  ),
  log: nodes('The brokers of the log whose topics this group consumes'),
  subscribe: structured(
    'The topics to consume. The default is the first topic of the log',
    readTopics,
    'list of topics',
  ),
  ...serviceParams,
  handlers: {
    ...count(
      1,
      'Maximum number of partitions whose records a consumer processes concurrently. If `threads` is stated, the default is that number',
      {
        min: 1,
      },
    ),
    derive: ({ threads }: Readonly<Record<string, unknown>>) =>
      threads === Infinity ? undefined : Number(threads),
  },
  processBy: choice(
    ['record', 'batch'],
    'record',
    'Whether a handler runs the steps for one record at a time, or for all records of a batch concurrently, so that a `batch` step can collect them',
  ),

  assignor: choice(
    ['range', 'round-robin', 'cooperative-sticky'],
    'range',
    'How partitions are assigned to consumers. With range and round-robin, a rebalance revokes all partitions. With cooperative-sticky, it revokes only those that move',
  ),
  staticMembership: flag(
    false,
    'Whether a consumer keeps its identity when it restarts, as with group.instance.id. It then causes no rebalance if it is back within sessionTimeout',
  ),
  sessionTimeout: duration(
    '45s',
    'Time without a heartbeat after which a consumer is removed from its group',
  ),
  heartbeat: shared.heartbeat('3s', 'A consumer learns of a rebalance from the response'),
  heartbeats: choice(
    ['background', 'between-records'],
    'background',
    'Whether heartbeats are sent by a background thread, or only while no record is being processed. With between-records, they do go on if some broker leads none of the consumer’s partitions, as in KafkaJS',
  ),
  maxPollInterval: duration(
    '5min',
    'Maximum time between two polls, after which a consumer with background heartbeats leaves its group. A rebalance waits at most this long for a consumer',
  ),
  pollTimeoutFactor: count(1, 'Multiple of maxPollInterval after which the library notices a missed poll', {
    min: 1,
  }),
  pollAfter: {
    ...choice(
      ['batch', 'record'],
      'batch',
      'Whether a consumer polls after each batch or after each record. It can take part in a rebalance only when it polls. With before-work, all records of a poll count as consumed at once. For librdkafka@2.14, the default is record unless `maxPollRecords` is stated',
    ),
    derive: (
      { like }: Readonly<Record<string, unknown>>,
      _named: unknown,
      isStated: (param: string) => boolean,
    ) => (like === 'librdkafka@2.14' && !isStated('maxPollRecords') ? 'record' : undefined),
  },
  maxPollRecords: count(
    500,
    'Maximum number of records in a batch, which are all of one partition. A poll of librdkafka@2.14 takes them from all partitions',
    {
      min: 1,
    },
  ),
  fetchMaxWait: duration('500ms', 'Maximum time for which a broker holds a fetch that finds no records'),
  fetchAhead: choice(
    ['by-partition', 'by-broker', 'one-queue'],
    'by-partition',
    'When a consumer fetches. With by-partition, it stays one batch ahead in each partition. With by-broker, it fetches from a broker only when it has processed all records from that broker. With one-queue, it fetches up to 100,000 records ahead, and processes them in the order of their arrival',
  ),
  isolationLevel: choice(
    ['read-uncommitted', 'read-committed'],
    'read-uncommitted',
    'With read-committed, a consumer skips the records of aborted transactions, and waits at the first record of an open one. Kafka calls this setting isolation.level',
  ),

  commitOffsets: choice(
    ['after-work', 'before-work', 'on-fetch', 'in-transaction'],
    'after-work',
    'When a record counts as consumed, so that its offset may be committed. With on-fetch, the application takes all records as they arrive, and processes them even if their partition is revoked. With in-transaction, the offsets are committed atomically with the records that the steps publish to the same log',
  ),
  commitBy: choice(
    ['batch', 'record', 'timer'],
    'batch',
    'Whether offsets are committed once per batch, once per record, or by a background timer. They are also committed when a partition is revoked',
  ),
  autoCommitInterval: duration('5s', 'Interval of the timer that commits offsets'),
  transactionTimeout: duration('1min', 'Time after which the brokers abort a transaction that is still open'),
  autoOffsetReset: choice(
    ['earliest', 'latest'],
    'earliest',
    'Where to start in a partition that has no committed offset, or whose offset is no longer in the log',
  ),

  maxDeliveries: count(
    'unlimited',
    'Maximum number of deliveries of a message, including the first, before it becomes a dead letter. Until then, a failing record blocks its partition. It then moves to the next retry topic or to the dead-letter topic, or is skipped if there is none',
    { min: 1, unlimited: true },
  ),
  backoff: shared.backoff('100ms', 'A record that has failed is processed again after this time'),
  retryTopics: structured(
    'Topics of the same log through which a failing record moves in turn. The group also consumes them',
    readTopics,
    'list of topics',
  ),
  retryDelays: durations('For each retry topic, the time for which a record waits there'),
  deadLetterTopic: structured(
    'The topic that receives a failing record after its last retry. It must be in the same log',
    readTopic,
    'topic name',
  ),
};

export const params = withChanges(definitions, {
  handlers: change.limit('handlers'),
  assignor: change.to('cooperative-sticky', ['latency', 'faults']),
  // A static member that is replaced by another node keeps its partitions until its session expires.
  staticMembership: [change.to(true, 'faults'), change.to(false, 'faults')],
  sessionTimeout: FAILURE_TIMEOUT_CHANGES,
  // A rebalance lasts until every consumer has sent a heartbeat, and scaling causes rebalances without any fault.
  heartbeat: change.less(['latency', 'faults']),
  heartbeats: change.to('background', ['latency', 'safety']),
  maxPollInterval: change.more(['latency', 'safety']),
  maxPollRecords: [change.less(['latency', 'safety']), change.more('overload')],
  commitOffsets: change.to('after-work', 'safety', {
    from: ['before-work', 'on-fetch'],
    givesUp: 'at-most-once processing',
  }),
  transactionTimeout: [change.less(['latency', 'faults']), change.more(['overload', 'safety'])],
  commitBy: change.to('batch', 'overload', { from: ['record'] }),
  autoOffsetReset: change.to('earliest', 'safety'),
  maxDeliveries: [
    change.more('safety'),
    change.less('latency', { start: 4, givesUp: 'records that keep failing' }),
  ],
  backoff: [change.less('latency'), change.more(['errors', 'retries'], { ifStated: true, start: '100ms' })],
  fetchMaxWait: change.less('latency', IF_STATED),
  autoCommitInterval: change.less('faults'),
  isolationLevel: change.to('read-committed', 'safety', IF_STATED),
  ...noChanges(
    'subscribe',
    'processBy',
    'pollTimeoutFactor',
    'pollAfter',
    'fetchAhead',
    'retryTopics',
    'deadLetterTopic',
  ),
});

export type Params = ParamsOf<typeof params>;

export const appliesWhen: AppliesWhen<typeof params> = {
  autoCommitInterval: { commitBy: ['timer'] },
  transactionTimeout: { commitOffsets: ['in-transaction'] },
  pollTimeoutFactor: { heartbeats: ['background'] },
};

/**
 * Returns `publish` if some records are certain to use that operation, because their topic has no steps of its own. The
 * name of the default topic is not known here.
 */
export function recordOperations({ subscribe, operations: { operations } }: Params): readonly string[] {
  const isCertain =
    subscribe?.some((topic) => !operations.includes(topic)) ?? operations.every((f) => f === 'other');
  return isCertain ? ['publish'] : [];
}

export const subscription = subscribes((given, log) => {
  const { subscribe, retryTopics = [], deadLetterTopic } = given as Params;
  const topics = topicsOf(log as LogParams).map(({ name }) => name);
  const own = [...(subscribe ?? topics.slice(0, 1)), ...retryTopics];
  return {
    takes: (f) => own.includes(topics.includes(f) ? f : topics[0]!),
    sends: [...retryTopics, ...(deadLetterTopic === undefined ? [] : [deadLetterTopic])],
  };
});

/** A node can process only one record or batch at a time per handler, and only one per partition. */
export const deliveryLimit = limitsDeliveries((given, groupsIn) => {
  const { handlers, subscribe, retryTopics = [], processBy, maxPollRecords } = given as Params;
  const [log] = groupsIn('log');
  if (log?.model !== 'streaming/log') return [];
  const topics = topicsOf(log.params as LogParams).filter(
    ({ name }, i) => (subscribe?.includes(name) ?? i === 0) || retryTopics.includes(name),
  );
  const partitions = topics.reduce((sum, topic) => sum + topic.partitions, 0);
  const what = `the number of ${handlers <= partitions ? 'handlers' : 'partitions'}`;
  if (processBy === 'batch')
    return [
      {
        group: undefined,
        count: Math.min(handlers, partitions) * maxPollRecords,
        what: `maxPollRecords times ${what}`,
        hint: 'this batch could never fill; raise maxPollRecords, or lower the size',
      },
    ];
  return [
    {
      group: undefined,
      count: Math.min(handlers, partitions),
      what,
      hint: 'a consumer processes the records of a partition one at a time, so this batch could never fill; to pass a whole poll to the batch, set processBy: batch',
    },
  ];
});

/** A record runs the steps of its topic, or else those of `publish`, of `other`, or of the only operation. */
function unhandledTopic({ subscribe, operations: { operations } }: Params, log: NamedGroup | undefined) {
  const ofLog = log?.model?.name === 'streaming/log' ? log.params?.() : undefined;
  const topics = subscribe ?? (ofLog ? [topicsOf(ofLog as LogParams)[0]!.name] : []);
  const topic = topics.find((each) => ![each, 'publish', 'other'].some((f) => operations.includes(f)));
  return rule(
    topic !== undefined && operations.length > 1,
    'operations',
    `steps for the records of the topic ${topic}, as in ${topic}: [ … ]`,
  );
}

export function checkParams(p: Params, groupsOf: (param: string) => readonly NamedGroup[]) {
  const logs = groupsOf('log');
  const { retryTopics = [], subscribe = [] } = p;
  const moves = retryTopics.length > 0 || p.deadLetterTopic !== undefined;
  return [
    ...checkService(p),
    rule(
      logs.length !== 1 || (logs[0]!.model?.name ?? 'streaming/log') !== 'streaming/log',
      'log',
      'one node group with the model streaming/log',
    ),
    unhandledTopic(p, logs[0]),
    rule(
      p.heartbeat <= 0 || p.heartbeat >= p.sessionTimeout,
      'heartbeat',
      'a time above 0 and below sessionTimeout',
    ),
    rule(p.autoCommitInterval <= 0, 'autoCommitInterval', 'a time above 0'),
    rule(p.transactionTimeout <= 0, 'transactionTimeout', 'a time above 0'),
    rule(
      p.commitOffsets === 'in-transaction' && p.commitBy === 'timer',
      'commitBy',
      'batch or record, because a transaction ends with the work on its records',
    ),
    rule(
      p.commitOffsets === 'in-transaction' && logs[0]?.params?.()?.idempotence === false,
      'commitOffsets',
      `another value, because transactions need a log with idempotence (or set requiredAcks: all and idempotence: true for ${logs[0]?.name})`,
    ),
    rule(
      p.processBy === 'batch' && p.commitBy === 'record',
      'commitBy',
      'batch or timer, because with processBy: batch the records of a batch finish together',
    ),
    rule(
      p.processBy === 'batch' && p.maxPollRecords > CONCURRENT_RECORDS_MAX,
      'maxPollRecords',
      `at most ${CONCURRENT_RECORDS_MAX} with processBy: batch`,
    ),
    rule(p.fetchMaxWait <= 0, 'fetchMaxWait', 'a time above 0'),
    rule(
      p.backoff <= 0 && p.maxDeliveries === Infinity,
      'backoff',
      'a time above 0, or a limit in maxDeliveries',
    ),
    rule(p.retryDelays.length !== retryTopics.length, 'retryDelays', 'one delay for each of the retryTopics'),
    rule(
      retryTopics.some((topic) => subscribe.includes(topic)),
      'retryTopics',
      'topics that are not in subscribe',
    ),
    rule(
      moves && p.maxDeliveries === Infinity,
      'maxDeliveries',
      'a limit, because otherwise no record reaches a retry topic or the dead-letter topic',
    ),
  ];
}
