/** The parameters of `streaming/log`. Most defaults are those of Apache Kafka 4, and `like` sets the others. */

import {
  asFact,
  bandwidth,
  change,
  choice,
  count,
  delay,
  duration,
  flag,
  orNone,
  type ParamsCheck,
  type ParamsOf,
  scalesWith,
  size,
  structured,
  withChanges,
} from '../../../src/model/index.js';
import { acceptsOwnSize, messageSizeParams } from '../../kit/message-size.js';
import { FASTER_DETECTION, HEARTBEAT_CHANGES, IF_STATED, noChanges, shared } from '../../kit/params.js';
import { withinGroup } from '../../kit/rule.js';
import { GROUP_OPERATIONS } from '../coordinator/operations.js';
import { TRANSACTION_OPERATIONS } from '../coordinator/transactions.js';

const PARTITIONS_MAX = 10_000;

/** The only topic of a log without the parameter `topics`. */
export const DEFAULT_TOPIC = 'events';

/** The operations of consumers and administrators. All other operations publish. */
export const COMMANDS: readonly string[] = [
  'metadata',
  'fetch',
  'shut-down',
  ...GROUP_OPERATIONS,
  ...TRANSACTION_OPERATIONS,
];

export const DEFAULTS_LIKE = { 'kafka@4': { retention: '7d', maxMessageSize: '1MiB' } };

const definitions = {
  like: shared.like(['none', 'kafka@4'], 'none', 'Kafka follows its documentation, and was not measured'),
  partitions: scalesWith(
    'nodes',
    count(1, `Number of partitions. The log then has one topic, named ${DEFAULT_TOPIC}`, {
      min: 1,
      max: PARTITIONS_MAX,
    }),
  ),
  topics: structured(
    'Number of partitions of each topic, as in `{ orders: 12, retries: 3 }`. The step `publish` writes to the first topic, and `call GROUP.TOPIC` to any topic',
    (given) => {
      if (given.fields().length === 0) given.fail('at least one topic, as in { orders: 12 }');
      return given.fields().map(([name, partitions]) => {
        if (COMMANDS.includes(name)) partitions.fail(`a topic that is not named like the operation ${name}`);
        return { name, partitions: partitions.count(1, PARTITIONS_MAX) };
      });
    },
    'mapping from topic to integer',
  ),
  partitioner: shared.partitioner(
    ['murmur2', 'crc32'],
    'murmur2',
    'Here it assigns keys to partitions. The Java client uses murmur2, and librdkafka uses crc32',
  ),
  replicas: shared.replicas(
    3,
    'This is the replication factor. A smaller group lowers the default to its size',
  ),
  zoneAware: shared.zoneAware(),
  requiredAcks: choice(
    ['0', '1', 'all'],
    'all',
    'When a publish is acknowledged: on arrival, when the leader has appended it, or when all in-sync replicas have it. Kafka calls this setting acks',
  ),
  minInsyncReplicas: count(
    1,
    'Number of in-sync replicas below which the high watermark stops, and publishes with `requiredAcks: all` are rejected',
    { min: 1 },
  ),
  uncleanElection: flag(false, 'Whether a replica that may lack committed records can become the leader'),
  idempotence: flag(
    true,
    'Whether the leader recognises a retried publish and appends it only once. It covers the attempts of one call, but not a message that is sent again, as after a restart of the producer. It requires `requiredAcks: all`',
  ),
  linger: duration('5ms', 'Maximum time that a record waits for its batch to fill'),
  batchSize: size('16KiB', 'Size at which a batch is full'),
  eventAge: delay(
    '0s',
    'Time from an event to its publication. It is subtracted from the record’s timestamp, so records can be out of order in event time',
  ),
  recordSize: asFact(size('1KB', 'Size of a record'), {
    range: ['1KB', '1MB'],
    source:
      'Kafka accepts about 1 MB by default. The upper end that is tested is the largest `requestSize` of the file',
    noun: 'record size',
  }),
  throughput: asFact(
    bandwidth(
      '200MB/s',
      'Rate at which one broker handles data. A record counts once at each replica, and once for each consumer that fetches it',
    ),
    {
      range: ['100MB/s', '1GB/s'],
      source:
        'An estimate, from a broker with a network volume or 1 Gbit/s to one with local NVMe disks and 10 Gbit/s',
      seenIn: 'throughput',
      noun: 'throughput',
    },
  ),
  batchCost: asFact(
    duration(
      '20us',
      'Time that a broker needs for each append or fetch, in addition to the time for the data',
    ),
    {
      range: ['10us', '100us'],
      source: 'An estimate, for 10,000 to 100,000 small requests a second at one broker',
      seenIn: 'throughput',
      noun: 'time per batch',
    },
  ),
  flushInterval: duration(
    '30s',
    'Interval at which a broker writes its logs to disk. A crash loses the records that were not written. With 0s, each batch is written before it counts as replicated',
  ),
  retention: orNone(
    duration('none', 'Age at which a record is deleted, whether or not it has been consumed'),
    Infinity,
  ),
  retentionSize: orNone(
    size('none', 'Size of a partition above which its oldest records are deleted'),
    Infinity,
  ),
  heartbeat: shared.heartbeat(
    '2s',
    'Brokers also check for lagging replicas and apply retention at this interval',
  ),
  nodeTimeout: shared.nodeTimeout('9s', 'The controller then elects new leaders for its partitions'),
  replicaLagTime: duration(
    '30s',
    'Time for which a follower may be behind before it leaves the in-sync replicas. A broker also reopens a connection that has been silent for this long',
  ),
  leaderRebalance: duration(
    '300s',
    'Interval at which each partition returns to its preferred leader, if that is in sync',
  ),
  flaw: choice(
    ['none', 'kip-101', 'kip-279', 'kip-966'],
    'none',
    'A published error to reproduce. With kip-101, a follower truncates its log to its high watermark. With kip-279, it does not check that the leader knows its last epoch. With kip-966, the last in-sync replica becomes the leader again after it has lost unflushed records',
  ),
  ...messageSizeParams(
    'Kafka calls it max.request.size at the producer, and message.max.bytes at the broker',
  ),
};

export const params = withChanges(definitions, {
  partitions: change.more('overload'),
  replicas: change.more(['faults', 'safety']),
  zoneAware: change.to(true, 'faults'),
  requiredAcks: [
    change.to('all', 'safety'),
    change.to('1', 'latency', { from: ['all'], with: { idempotence: false }, givesUp: 'durability' }),
  ],
  minInsyncReplicas: [change.more('safety'), change.less('faults', { givesUp: 'durability' })],
  uncleanElection: change.to(false, 'safety'),
  idempotence: change.to(true, 'safety', { with: { requiredAcks: 'all' } }),
  linger: [change.less('latency'), change.more('overload', { start: '5ms' })],
  batchSize: change.more('overload'),
  throughput: change.hardware('throughput'),
  batchCost: change.work(),
  flushInterval: change.to('0s', 'safety'),
  retention: change.more(['safety', 'faults']),
  retentionSize: change.more('safety'),
  nodeTimeout: [
    FASTER_DETECTION,
    change.more('errors', { ifStated: true, givesUp: 'fast detection of failures' }),
  ],
  replicaLagTime: [
    FASTER_DETECTION,
    change.more('errors', { ifStated: true, givesUp: 'fast detection of failures' }),
  ],
  flaw: change.to('none', 'safety'),
  recordSize: change.work('overload', IF_STATED),
  heartbeat: HEARTBEAT_CHANGES,
  leaderRebalance: change.less('imbalance', { ifStated: true, start: '300s' }),
  ...noChanges('topics', 'partitioner', 'eventAge'),
});

export type Params = ParamsOf<typeof params>;

/** The topics of a log, in the order of the scenario file. */
export const topicsOf = ({ topics, partitions }: Pick<Params, 'topics' | 'partitions'>) =>
  topics ?? [{ name: DEFAULT_TOPIC, partitions }];

export const checkParams: ParamsCheck<typeof params> = (
  given,
  _groupsOf,
  _changesSize,
  _duration,
  nodes = Infinity,
) => [
  withinGroup('replicas', given.replicas, nodes, 'the number of brokers'),
  given.minInsyncReplicas > given.replicas && {
    param: 'minInsyncReplicas',
    problem: `at most replicas (${given.replicas}), because no record could be committed otherwise`,
  },
  given.idempotence &&
    given.requiredAcks !== 'all' && {
      param: 'idempotence',
      problem: 'false, because idempotence requires requiredAcks: all',
      causes: ['requiredAcks'],
      fitted: false,
    },
  given.topics !== undefined &&
    given.partitions !== 1 && {
      param: 'partitions',
      problem: 'no value, because topics sets the number of partitions',
    },
  given.heartbeat <= 0 && { param: 'heartbeat', problem: 'more than 0s' },
  given.nodeTimeout < 2 * given.heartbeat && {
    param: 'nodeTimeout',
    problem: 'at least twice the heartbeat, because healthy brokers would be considered dead otherwise',
  },
  given.recordSize <= 0 && { param: 'recordSize', problem: 'at least 1B' },
  acceptsOwnSize(given, 'recordSize'),
  given.retentionSize < given.recordSize && {
    param: 'retentionSize',
    problem: 'at least recordSize, because every record would be deleted otherwise',
  },
];

/** The name of a partition as a resource. It omits the default topic, which the file does not mention. */
export const partitionResource = (name: string): string =>
  `partition ${name}`.replace(` ${DEFAULT_TOPIC}/`, ' ');
