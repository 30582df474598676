/** The demands of a record: at the brokers of a log, and at the consumer groups that fetch it. */
import { type Demand, demand, exp, type Load, type MeansOf, SECOND } from '../../src/model/index.js';
import { UNTIMED } from '../kit/routing-demand.js';
import { serviceDemand } from '../kit/service.js';
import { assign } from './assignors.js';
import type { params as consumerParams } from './consumer/params.js';
import { replicasOf } from './log/cluster.js';
import { DEFAULT_TOPIC, type params as logParams, partitionResource, topicsOf } from './log/params.js';
import { HEADER_BYTES, isPublish } from './log/sizes.js';
import { partitionOf } from './partitioner.js';

type Log = MeansOf<typeof logParams>;
type Consumer = MeansOf<typeof consumerParams>;

/** An operation publishes to the topic of its name, or else to the first topic. */
const topicOf = (log: Log, operation: string) =>
  topicsOf(log).find(({ name }) => name === operation) ?? topicsOf(log)[0]!;

/** The share of the records that the partitioner gives to each partition. */
const spreadOf = ({ partitioner }: Log, partitions: number, { keys }: Load) =>
  keys.spreadOver(partitions, {
    name: partitioner,
    partOf: (key) => partitionOf(key, partitions, partitioner),
  });

const largest = (shares: readonly number[]) => shares.reduce((a, b) => Math.max(a, b));

/** The mean number of records in a batch of a topic, and the records that arrive in a partition during `linger`. */
function batchOf(p: Log, partitions: number, rate: number) {
  const arriving = (rate / partitions) * (p.linger / SECOND);
  const most = Math.max(1, Math.floor(p.batchSize / p.recordSize));
  return { arriving, most, batch: Math.min(most, 1 + arriving) };
}

export function logDemand(p: Log, load: Load): Demand {
  // The record that a fetch returns accounts for the work and the bytes.
  if (!isPublish(load.operation))
    return demand.ignores('the time for which fetches wait for records', { prices: ['execution'] });
  const topic = topicOf(p, load.operation);
  const { name, partitions } = topic;
  const replicas = Math.min(p.replicas, load.nodes);
  const readers = load.pulledBy.filter((group) => {
    const { subscribe = [topicsOf(p)[0]!.name] } = load.group(group).params as { subscribe?: string[] };
    return subscribe.includes(name);
  });
  const { arriving, most, batch } = batchOf(p, partitions, load.rate(load.operation));
  const { shares, isRough } = spreadOf(p, partitions, load);
  const first = topicsOf(p)
    .slice(
      0,
      topicsOf(p).findIndex((each) => each.name === name),
    )
    .reduce((sum, each) => sum + each.partitions, 0);
  const onBrokers = (each: Demand, fetches: number) =>
    demand.partitioned((nodes) => busiestBroker(shares, first, nodes, p.replicas, fetches), each);
  const onLeaders = (each: Demand) =>
    demand.on(
      'any',
      demand.partitioned((nodes) => busiestBroker(shares, first, nodes, 1, 0), each),
    );
  const time = p.batchCost / batch + (p.recordSize * SECOND) / p.throughput;
  const handled = onBrokers(demand.use('throughput', 1, time), readers.length);
  const isSynced = p.flushInterval === 0;
  const allPartitions = topicsOf(p).reduce((sum, topic) => sum + topic.partitions, 0);
  const retention = { time: p.retention, bytes: allPartitions * replicas * p.retentionSize };
  const isAll = p.requiredAcks === 'all';
  const copies = (replicas - 1) / Math.max(1, load.nodes - 1);
  // The first record of a batch waits for the whole of `linger`, and the others for half of it.
  const lingered =
    arriving > 0 ? (p.linger * (1 + (batch - 1) / 2) * (batch - 1)) / batch / arriving : p.linger;
  return [
    isRough &&
      load.nodes > 1 &&
      demand.ignores('the uneven spread of keys over nodes', { resources: ['throughput'] }),
    demand.needs(isAll ? p.minInsyncReplicas : 1, replicas),
    demand.store(replicas * p.recordSize, { retention, copies: replicas }),
    onLeaders(
      demand.times(copies, demand.replicate(p.recordSize + HEADER_BYTES / batch, HEADER_BYTES / batch)),
    ),
    // A burst opens its batches itself.
    demand.wait(load.burst > 0 && load.burst / partitions < most ? p.linger : lingered),
    handled,
    isAll && replicas > 1 && demand.wait(load.roundTrip()),
    isAll && isSynced && demand.wait(load.syncTime),
    demand.answer({ requestBytes: p.recordSize }),
    demand.later([
      demand.times(replicas - 1 + readers.length, handled),
      isSynced && onBrokers(demand.times(replicas / batch, demand.use('disk', 1, load.syncTime)), 0),
      readers.map((group) =>
        onLeaders(demand.call(group, { operation: name, to: 'any', policy: UNTIMED, bytes: p.recordSize })),
      ),
    ]),
  ];
}

/** Each broker sends heartbeats to the others, and flushes its logs. */
export const logBackground = (p: Log, load: Load): Demand => [
  demand.times((load.nodes * SECOND) / p.heartbeat, demand.replicate(HEADER_BYTES)),
  p.flushInterval > 0 &&
    demand.times((load.nodes * SECOND) / p.flushInterval, demand.use('disk', 1, load.syncTime)),
];

/**
 * The share of the busiest broker in the work for a topic whose partitions are numbered from `first`. Each replica
 * stores a record, and the leader also serves the `fetches`.
 */
function busiestBroker(
  shares: readonly number[],
  first: number,
  nodes: number,
  replicas: number,
  fetches: number,
): number {
  const loads = new Map<number, number>();
  for (const [partition, share] of shares.entries())
    for (const [i, broker] of replicasOf(first + partition, nodes, replicas).entries())
      loads.set(broker, (loads.get(broker) ?? 0) + share * (i === 0 ? 1 + fetches : 1));
  return largest([...loads.values()]) / (Math.min(replicas, nodes) + fetches);
}

/** The requests of a consumer group to its log: a fetch and a commit for each batch, idle fetches and heartbeats. */
export function consumerBackground(p: Consumer, load: Load): Demand {
  const log = load.group(p.log[0]!).params as Log;
  const send = (operation: string, perSecond: number) =>
    demand.times(perSecond, demand.call(p.log[0]!, { operation, to: 'any', policy: UNTIMED }));
  const commit =
    p.commitOffsets === 'in-transaction' ? ['add-offsets', 'commit-transaction'] : ['commit-offsets'];
  const topics = (p.subscribe ?? [topicsOf(log)[0]!.name]).map((name) => {
    const { partitions } = topicOf(log, name);
    const records = load.rate(name);
    const batches = records / batchOf(log, partitions, records).batch;
    // With Poisson arrivals, this share of the fetches ends with a batch, and the others time out.
    const filled = 1 - exp(((-batches / partitions) * p.fetchMaxWait) / SECOND);
    return [
      send('fetch', filled > 0 ? batches / filled : (partitions * SECOND) / p.fetchMaxWait),
      p.commitBy !== 'timer' && commit.map((f) => send(f, p.commitBy === 'record' ? records : batches)),
    ];
  });
  return [
    topics,
    p.commitBy === 'timer' && send('commit-offsets', (load.nodes * SECOND) / p.autoCommitInterval),
    send('heartbeat', (load.nodes * SECOND) / p.heartbeat),
  ];
}

/** The round trips to the log for which a handler waits if it commits each record. */
const ROUND_TRIPS_OF_COMMIT = { 'in-transaction': 2, 'after-work': 1, 'before-work': 1, 'on-fetch': 0 };

/** The demand of a record at a consumer group. A consumer owns whole partitions, and processes each of them serially. */
export function consumerDemand(p: Consumer, load: Load): Demand {
  const log = load.group(p.log[0]!).params as Log;
  const { name, partitions } = topicOf(log, load.operation);
  if (name !== load.operation) return serviceDemand(p, load.operation);
  const operation = p.operations.listed.includes(name) ? name : 'publish';
  const { shares, isRough } = spreadOf(log, partitions, load);
  if (p.processBy === 'batch')
    return [
      demand.ignores('the size of the polls that a handler processes at once', { resources: 'all' }),
      serviceDemand(p, operation),
      demand.answer({ bytes: 0 }),
    ];
  const roundTrips = ROUND_TRIPS_OF_COMMIT[p.commitOffsets];
  const commit = p.commitBy === 'record' && demand.wait(roundTrips * load.roundTrip(p.log[0]!));
  const work = demand.partitioned(
    (nodes) => busiestConsumer(p.assignor === 'range' ? 'range' : 'round-robin', shares, nodes),
    demand.use('handlers', p.handlers, 0, { during: [serviceDemand(p, operation), commit] }),
  );
  const share = Math.min(1, largest(shares));
  const ofTopic = name === DEFAULT_TOPIC ? '' : ` of ${name}`;
  const resource = partitions === 1 ? partitionResource(`${name}/0`) : `busiest partition${ofTopic}`;
  return [
    isRough &&
      demand.ignores('the uneven spread of keys over partitions', {
        resources: [resource, 'handlers', 'threads', 'cores'],
      }),
    p.commitBy === 'batch' &&
      (p.commitOffsets === 'in-transaction' || p.commitOffsets === 'before-work') &&
      demand.ignores('the time for which a consumer waits for the commit of a batch', {
        resources: [resource, 'handlers'],
      }),
    commit &&
      roundTrips > 0 &&
      demand.ignores('that the wait for a commit is not billed as execution', { prices: ['execution'] }),
    demand.oneOf([
      [share, demand.use(resource, 1, 0, { per: 'group', during: work })],
      [1 - share, work],
    ]),
    // The fetch accounts for the messages that carry the record.
    demand.answer({ bytes: 0 }),
  ];
}

/** The share of the busiest consumer. The first assignment of `cooperative-sticky` is the same as with `round-robin`. */
function busiestConsumer(
  assignor: 'range' | 'round-robin',
  shares: readonly number[],
  nodes: number,
): number {
  if (nodes >= shares.length) return largest(shares);
  const members = Array.from({ length: nodes }, (_, i) => ({ id: String(i), topics: ['topic'] }));
  const owners = [...assign(assignor, members, { topic: shares.length }, new Map()).values()];
  const loads = members.map(() => 0);
  for (const [partition, id] of owners.entries()) loads[Number(id)]! += shares[partition]!;
  return largest(loads);
}
