/** The invariants of a log, and the count of acknowledged records that it has lost. */
import type { Instant, Monitor, MonitoredGroup, NodeId } from '../../../src/model/index.js';
import type { Partition } from './partition.js';
import type { StoredLog } from './stored-log.js';
import type { Log, Replica } from './types.js';

/** Records that were acknowledged together. */
interface Acknowledgement {
  readonly at: Instant;
  readonly offsets: readonly number[];
  ids: readonly (number | undefined)[];
}

export function monitor(group: MonitoredGroup<Log>): Monitor<Log> {
  const promised = new Map<Partition, { epoch: number; start: number; readonly all: Acknowledgement[] }>();
  const agrees = createComparison(group);
  let version = 0;
  let lost = 0;
  let lossMax = 0;

  /** Checks that the leader has each acknowledged record at the offset that was returned to its producer. */
  function kept(partition: Partition, acknowledged: Acknowledgement, now: Instant) {
    const { log, name, lastLeader, epoch } = partition;
    const { at, offsets, ids } = acknowledged;
    const isMissing = (id: number | undefined, i: number) =>
      id !== undefined && offsets[i]! >= log.start && log.recordAt(offsets[i]!)?.id !== id;
    const first = ids.findIndex(isMissing);
    if (first >= 0) {
      acknowledged.ids = ids.map((id, i) => (isMissing(id, i) ? undefined : id));
      lost += ids.filter(isMissing).length;
      lossMax = Math.max(lossMax, now - at, 1);
    }
    return group.check(
      'acknowledged-records-kept',
      first < 0,
      () =>
        `${group.name(lastLeader)} leads ${name} in epoch ${epoch}, but lacks the acknowledged record at offset ${offsets[first]}`,
    );
  }

  return {
    after(node, { cluster, acknowledged, updated }, now) {
      let violation = updated && agrees(node, updated);
      for (const { partition, offsets, requests } of acknowledged) {
        if (!promised.has(partition)) promised.set(partition, { epoch: partition.epoch, start: 0, all: [] });
        const promises = promised.get(partition)!;
        const { all } = promises;
        if (promises.start !== partition.start) {
          promises.start = partition.start;
          const first = all.findIndex((old) => old.offsets.some((offset) => offset >= partition.start));
          all.splice(0, first < 0 ? all.length : first);
        }
        const added = { at: now, offsets, ids: requests.map(({ operationSeed }) => operationSeed) };
        all.push(added);
        // A deposed leader may acknowledge records that the current one lacks.
        if (partition.leader !== null) violation = kept(partition, added, now) ?? violation;
      }
      if (cluster.version === version) return violation;
      version = cluster.version;
      for (const [partition, promises] of promised) {
        if (partition.leader === null || promises.epoch === partition.epoch) continue;
        promises.epoch = partition.epoch;
        for (const each of promises.all) {
          const found = kept(partition, each, now);
          violation ??= found;
        }
      }
      return violation;
    },
    ended() {
      // The number of lost records is known only if every partition has a leader.
      const isKnown = [...promised.keys()].every(({ leader }) => leader !== null);
      if (!isKnown && lost === 0) return;
      if (lost > 0 || group.isBounded('lost-writes')) group.measure('lost-writes', lost);
      if (group.isBounded('data-loss')) group.measure('data-loss', lossMax);
    },
  };
}

/** Returns the check that a follower has the leader's records below its high watermark. */
function createComparison(group: MonitoredGroup<Log>) {
  /** The offset up to which a follower's log has been compared with the leader's. */
  const compared = new Map<StoredLog, { readonly epoch: number; readonly end: number }>();
  return (node: NodeId, { partition, log, epoch }: Replica) => {
    if (epoch !== partition.epoch) return undefined;
    const before = compared.get(log);
    const start = Math.max(partition.start, log.start, before?.epoch === epoch ? before.end : 0);
    compared.set(log, { epoch, end: log.highWatermark });
    const batches = log.read(start, log.highWatermark, Infinity);
    if (batches.length === 0) return undefined;
    const other = batches.find(
      ({ offset, records }) => offset >= partition.log.start && partition.log.recordAt(offset) !== records[0],
    );
    return group.check(
      'replicas-agree',
      other === undefined,
      () =>
        `${group.name(node)} and the leader ${group.name(partition.lastLeader)} have different records at offset ${other!.offset} of ${partition.name}, which is below the high watermark`,
    );
  };
}
