/** Reads how much work waits for a group at present: messages in a queue, records of a log, or requests. */
import { sumOf } from '../../kernel/collect.js';
import { enqueues, pullsFrom } from '../../model/extensions.js';
import type { Group } from '../world/node.js';
import type { World } from '../world/world.js';
import { queuesOf, readGauge } from './gauges.js';

export interface BacklogReader {
  /** The other groups at which arriving work can lengthen this backlog. */
  readonly linked: readonly Group[];
  /** Returns `undefined` if the backlog is unknown, as that of a log without consumers is. */
  read(): number | undefined;
}

export function backlogReader(world: World, group: Group): BacklogReader {
  const groups = [...world.groups.values()].filter(({ model }) => model !== undefined);
  const gauge = (of: Group, name: string) => readGauge(world, of, name)?.value;
  const waitingFor = (each: Group) => (gauge(each, 'undelivered') ?? 0) + waitingAt(world, each);
  const log = logOf(world, group);
  if (log !== undefined) return { linked: [log], read: () => lagOf(world, group) };
  if (!enqueues.of(group.model)) return { linked: queuesOf(world, group), read: () => waitingFor(group) };
  const readers = groups.filter((each) => logOf(world, each) === group);
  if (readers.length > 0)
    return { linked: readers, read: () => largestOf(readers.map((each) => lagOf(world, each))) };
  const consumers = groups.filter((each) => queuesOf(world, each).includes(group));
  return {
    linked: consumers,
    read() {
      // Prefetched messages wait at a consumer. So may other work, which the number of stored messages does not include.
      const stored = gauge(group, 'backlog');
      const prefetched = Math.max(0, ...consumers.map((each) => waitingAt(world, each)));
      return stored && Math.min(stored, (gauge(group, 'undelivered') ?? stored) + prefetched);
    },
  };
}

const largestOf = (values: readonly (number | undefined)[]): number | undefined =>
  values.every((each) => each !== undefined) ? Math.max(...values) : undefined;

/** The group from which this one pulls its work, if any. */
function logOf({ nodes }: World, { model, members }: Group): Group | undefined {
  const param = pullsFrom.of(model);
  return param === undefined ? undefined : nodes[nodes[members[0]!]!.ctx.params[param][0]]?.group;
}

/** The records that a group has not processed. Every member's gauge covers all partitions. */
function lagOf({ nodes, meters }: World, { model, members }: Group): number | undefined {
  const lag = model!.gauges?.backlog?.read(undefined, nodes[members[0]!]!.ctx, undefined);
  if (lag !== undefined) return lag;
  const metered = members.flatMap((id) => meters.backlog(id) ?? []);
  return metered.length === 0 ? undefined : sumOf(metered);
}

/** The work that waits at the resources of a group's nodes, or for a paused node to resume. */
const waitingAt = ({ nodes, meters }: World, { members }: Group): number =>
  sumOf(members, (id) => {
    const { stations = [], inbox } = nodes[id]!;
    return sumOf(stations, (each) => each.backlog()) + (meters.backlog(id) ?? 0) + inbox.waiting.length;
  });
