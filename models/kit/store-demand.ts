/** The demands that stores share: serving a request, writing a record, and replication by a leader. */
import { type Demand, demand, exp, type Load, type MeansOf, SECOND, TXN } from '../../src/model/index.js';
import type { capacityParams } from './capacity.js';
import { type EngineSettings, KINDS } from './engine/params.js';
import type { EngineKind, Transfer } from './engine/types.js';
import { OPERATION_MAX } from './engine/volume.js';
import { majorityOf } from './majority.js';

/** The means of a store's parameters, including the ones that wrappers such as `withEngine` add to its own type. */
type Store = MeansOf<typeof capacityParams> & {
  readonly engine?: EngineSettings | undefined;
  readonly applyTime?: number;
  readonly roundTrip?: number;
};

const storeOf = (load: Load) => load.params as unknown as Store;

/** The sizes of a replication message without an entry, such as a heartbeat, and of each entry. */
const HEADER_BYTES = 64;
const ENTRY_BYTES = 64;

/** The number of followers that a write waits for, with leader-follower replication. */
export const acksOf = (
  p: { readonly replication: string; readonly acks: number },
  { nodes }: Load,
): number => (p.replication === 'sync' ? nodes - 1 : p.replication === 'semi-sync' ? p.acks : 0);

/** Holds a connection until the response. */
export const connected = (load: Load, during: Demand): Demand =>
  demand.use('connections', storeOf(load).maxConnections, 0, { during });

/** Spends the service time of an operation. A read first looks up its record. */
export function executed(load: Load, operation = load.operation, isRead = load.isRead): Demand {
  const { cores, service, servicePerItem, engine } = storeOf(load);
  return [
    isRead && engine !== undefined && diskRead(engine),
    demand.use('cores', cores, service(operation), { perItem: servicePerItem(operation) }),
  ];
}

/** The work of a node's storage engine for one record, if the node stores this share of the group's writes. */
export function written(load: Load, share = 1): Demand {
  const { engine } = storeOf(load);
  const reads = load.itemRate('read');
  return engine !== undefined && diskWrite(engine, share * (load.itemRate() - reads), reads / load.nodes);
}

export const replayed = (load: Load): Demand => demand.use('replay', 1, storeOf(load).applyTime ?? 0);

/** The messages for one entry between the leader and each follower. An entry may share a message with others. */
export interface Exchange {
  readonly appends: number;
  readonly responses: number;
}

/**
 * The messages of `replication/leader-follower`. A follower confirms an append when it arrives, and again after a sync.
 * If entries are streamed, the leader sends one append after each of its own syncs.
 */
export function exchangeOf(load: Load, isStreamed: boolean): Exchange {
  // A sync covers the writes that arrived during the previous one, or else the next write.
  const during = ((load.rate() - load.rate('read')) * load.syncTime) / SECOND;
  const syncs = 1 / (during + exp(-during));
  const appends = isStreamed ? syncs : 1;
  return { appends, responses: appends + syncs };
}

/** Makes an entry of a log durable at the leader and, meanwhile, at `acks` followers. */
export const committed = (
  load: Load,
  acks: number,
  { appends, responses }: Exchange = { appends: 1, responses: 1 },
): Demand => [
  demand.replicate(ENTRY_BYTES + appends * HEADER_BYTES, responses * HEADER_BYTES),
  demand.wait(load.syncTime + (acks > 0 && load.nodes > 1 ? load.roundTrip() : 0)),
];

/** Sends one entry to each other node, which acknowledges it. */
export const copied: Demand = demand.replicate(HEADER_BYTES + ENTRY_BYTES, HEADER_BYTES);

/** The heartbeats of one second, which the leader sends at this interval. Each follower sends `responses` to each. */
export const heartbeats = (interval: number, responses = 1): Demand =>
  demand.on(
    'primary',
    demand.times(SECOND / interval, demand.replicate(HEADER_BYTES, responses * HEADER_BYTES)),
  );

/** Commits a write at the leader. Each follower then writes and applies it. */
export const replicated = (load: Load, acks: number, exchange?: Exchange): Demand => [
  written(load),
  committed(load, acks, exchange),
  load.nodes > 1 && demand.later(demand.on('every replica', [written(load), replayed(load)])),
];

interface Led {
  /** The number of followers that a write waits for. */
  readonly acks: number;
  /**
   * How reads are served: by `any` node, by the `leader` alone, after a round trip to a `quorum`, or through the `log`.
   */
  readonly reads: 'any' | 'leader' | 'quorum' | 'log';
  readonly exchange?: Exchange;
  /** The processor time of replication. */
  readonly work?: Demand;
}

/** A request to a key-value store whose nodes elect a leader by majority. */
export function leaderDemand(load: Load, { acks, reads, exchange, work = false }: Led): Demand {
  if (load.isRead && reads === 'any') return connected(load, executed(load));
  const agreed = load.isRead
    ? [
        reads === 'log' && committed(load, acks, exchange),
        reads === 'quorum' &&
          acks > 0 && [demand.replicate(HEADER_BYTES, HEADER_BYTES), demand.wait(load.roundTrip())],
      ]
    : replicated(load, acks, exchange);
  return demand.on('primary', [
    demand.needs(majorityOf(load.nodes)),
    connected(load, [executed(load), work, agreed]),
  ]);
}

/** The demand of committing one entry to a consensus log, as in a broker or a lock service. */
export const majorityCommit = (load: Load): Demand =>
  demand.on('primary', [demand.needs(majorityOf(load.nodes)), committed(load, majorityOf(load.nodes) - 1)]);

/** A request to the transaction engine. A write locks its row until `commit` has ended. */
export function transacted(load: Load, commit: Demand, locksRows = true): Demand {
  if (load.isRead) return executed(load);
  const isTransaction = load.operation === TXN;
  const statements = isTransaction
    ? [
        demand.ignores('the length of transactions (each counts as one read and one write of a row)', {
          resources: ['cores', 'connections', 'row locks'],
          prices: ['execution'],
        }),
        executed(load, 'read', true),
        executed(load, 'write'),
        demand.wait(2 * (storeOf(load).roundTrip ?? 0)),
      ]
    : executed(load);
  return demand.use('row locks', locksRows ? 1 : Infinity, 0, { per: 'key', during: [statements, commit] });
}

const meanOf = (engine: EngineSettings, writes: number, reads: number) =>
  (KINDS[engine.kind] as EngineKind<object>).mean(engine, writes, reads);

/** Each transfer takes the time of its operations or of its bytes, whichever is longer. Each item of a batch is a record. */
const onDisk = ({ disk }: EngineSettings, transfers: readonly Transfer[]): Demand =>
  demand.use('disk', 1, 0, {
    perItem: transfers.reduce(
      (sum, { operations, bytes }) => sum + SECOND * Math.max(operations / disk.iops, bytes / disk.bandwidth),
      0,
    ),
  });

function diskRead(engine: EngineSettings): Demand {
  const { lookup } = meanOf(engine, 0, 0);
  return [onDisk(engine, [lookup]), demand.wait(lookup.operations * engine.disk.latency)];
}

/** `writes` and `reads` are the records per second at one node. The request waits for the log, and for an update in place. */
function diskWrite(engine: EngineSettings, writes: number, reads: number): Demand {
  const { logBytes, transfers, isInPlace, compactionRate } = meanOf(engine, writes, reads);
  return [
    demand.store(0, { perItem: engine.recordSize }),
    onDisk(engine, [{ operations: logBytes / OPERATION_MAX, bytes: logBytes }]),
    isInPlace ? onDisk(engine, transfers) : demand.later(onDisk(engine, transfers)),
    compactionRate !== undefined &&
      demand.later(
        demand.use('compaction', 1, 0, { perItem: (SECOND * engine.recordSize) / compactionRate }),
      ),
    demand.wait(engine.disk.latency),
    engine.disk.burstCredits > 0 && demand.ignores('burst credits'),
  ];
}
