/** What the connections of a pool cost: handshakes, slots and memory. */

import { sumOf } from '../../../kernel/collect.js';
import { exp } from '../../../kernel/math.js';
import { SECOND } from '../../../kernel/time.js';
import { connectionLimit } from '../../../model/connections.js';
import { type Demand, demand } from '../../../model/demand.js';
import type { Connection, PooledConnection } from '../../../model/policy.js';
import { visible } from '../../../scenario/read/params.js';
import { streamsNameOf } from '../../../sim/calls/connection/streams.js';
import { isPooled } from '../../../sim/calls/connection.js';
import { CORES, CPU_LIMIT, MEMORY } from '../../../sim/pods/resources.js';
import { SLOTS } from '../../../sim/world/listener.js';
import type { Member } from './groups.js';
import { usesOfWork } from './pods.js';
import type { Awaited, Outcome, Usage } from './visit.js';
import { type DemandPosition, use, walk } from './walk.js';

/** The calls from one group to another. */
export interface Pooled {
  readonly spec: PooledConnection;
  /** The number of pools: one for each pair of a caller and a node that it uses. */
  readonly pools: number;
  /** The number of nodes that one caller uses. Its `min` connections are divided among them. */
  readonly nodes: number;
  /** The largest number of concurrent calls of one caller. */
  readonly size: number;
  /** Calls per second, of all operations. It is 0 in the first pass. */
  readonly rate: number;
  /** The mean round trip in ns. */
  readonly roundTrip: number;
  readonly outcome: Outcome;
}

/** The mean time in ns for which a call waits for a handshake, and the round trips that this adds to it. */
export interface Handshakes {
  readonly time: number;
  readonly roundTrips: number;
}

/** A connection ends at random within the last tenth of `maxAge`. */
export const MEAN_AGE = 0.95;
/** Handshakes whose number is uncertain are listed if they could add this share to the time of a request. */
const SHARE_MAX = 0.05;
/** A burst needs up to this many standard deviations more connections than the mean. */
const BURST = 3;
/** Numbers of busy connections are considered up to this many standard deviations from the mean. */
const DEVIATIONS = 6;
/** With more busy connections than this, they are taken as a symmetric random walk. */
const BUSY_MAX = 10_000;

export const neverReuses = ({ idle, min, streams, single }: PooledConnection): boolean =>
  idle === 0 && min === 0 && streams === 1 && !single;

/** The position of work that the current request causes at other nodes. */
export const positionAt = (
  at: DemandPosition,
  group: Member,
  where: Pick<DemandPosition, 'times' | 'spread' | 'busiest'>,
): DemandPosition => ({ ...at, visit: { ...at.visit, group }, busiest: undefined, ...where });

/** CPU time that belongs to no step. As in a run, a node with neither cores nor threads only waits. */
export function cpuOf({ model, stated }: Member, time: number): Demand {
  const resources = model?.resources?.(visible(stated!.params)) ?? {};
  const name = [CORES, 'threads'].find((each) => each in resources);
  return time > 0 && name !== undefined
    ? demand.use(name, resources[name]!.servers, time)
    : demand.wait(time);
}

/** Tallies the slots and the memory of `count` connections for each time that the position is reached. */
export function holdConnections(
  at: DemandPosition,
  count: number,
  bytes: number,
  held: NonNullable<Usage['held']>,
): void {
  const { group } = at.visit;
  const own = { ...at, awaited: [] };
  const capacity = slotsOf(group);
  use(own, { group, resource: SLOTS, capacity, unit: 'connections', per: 'node', each: count, held });
  const memory = usesOfWork(group, 0, [], () => 0).find(({ resource }) => resource === MEMORY);
  if (memory !== undefined && bytes > 0) use(own, { ...memory, each: count * bytes, held });
}

const slotsOf = ({ model, params, stated }: Member): number =>
  connectionLimit.of(model)?.(params) ?? stated!.connections?.max ?? Infinity;

/** A call holds a stream of a single connection for `time`. The position counts the calls to the busiest node. */
export function holdStream(
  spec: Connection,
  at: DemandPosition,
  to: Member,
  time: number,
  waitsFor: Awaited,
): void {
  if (!isPooled(spec) || !spec.single || spec.streams === Infinity) return;
  use(at, {
    group: at.visit.group,
    resource: streamsNameOf(to.name),
    capacity: spec.streams,
    unit: 'servers',
    per: 'link',
    each: time / SECOND,
    isHeld: true,
    waitsFor,
  });
}

/**
 * The share of calls that open a connection because of `maxIdle`, in an M/M/c queue with `busy` connections on average.
 *
 * A call that meets n others finds no idle connection if their number was n − maxIdle more recently than n + 1. The queue
 * is reversible, so this is the gambler's ruin: n contributes 1 / (1/p(n − maxIdle) + … + 1/p(n)).
 */
function shareWithoutIdle(
  { maxIdle, min }: Pick<PooledConnection, 'maxIdle' | 'min'>,
  busy: number,
  size: number,
): number {
  if (maxIdle >= size || busy >= size || busy === 0) return 0;
  if (busy > BUSY_MAX) return 1 / (maxIdle + 1);
  const reach = DEVIATIONS * (Math.sqrt(busy) + 1);
  const first = Math.max(0, Math.floor(busy - reach));
  const weights = [1];
  for (let n = first + 1; n < Math.min(size, busy + reach); n++) weights.push((weights.at(-1)! * busy) / n);
  const whileFull = (weights.at(-1)! * busy) / (size - busy);
  let share = 0;
  for (let i = Math.max(maxIdle, Math.ceil(min) - first); i < weights.length; i++)
    share += 1 / sumOf(weights.slice(i - maxIdle, i + 1), (weight) => 1 / weight);
  return share / (sumOf(weights, (weight) => weight) + whileFull);
}

/** Tallies the connections of one call. */
export function walkPool(pooled: Pooled, caller: DemandPosition, server: DemandPosition): Handshakes {
  const { spec, pools, nodes, rate, roundTrip, outcome } = pooled;
  const min = spec.min / nodes;
  const { group } = server.visit;
  const idle = Math.min(spec.idle, group.stated!.connections?.idle ?? Infinity);
  const callsEach = spec.single ? Infinity : spec.streams;
  const busy = (rate * (outcome.time + roundTrip)) / SECOND / callsEach / pools;
  const kept = Math.max(min, 1, Math.ceil(busy));
  const perCall = (connections: number, lifetime: number) =>
    rate === 0 ? 0 : (pools * connections * SECOND) / lifetime / rate;
  // A Poisson stream leaves a gap longer than `idle` with this probability.
  const expired = min >= 1 || idle === Infinity ? 0 : exp((-rate * idle) / SECOND / pools);
  const failed = spec.closeOnError ? (outcome.fails ?? 0) : 0;
  const surplus = shareWithoutIdle({ ...spec, min }, busy, pooled.size);
  const tests = spec.validateAfter === Infinity ? 0 : exp((-rate * spec.validateAfter) / SECOND / pools);
  const opens = Math.min(1, expired + surplus + failed + perCall(kept, MEAN_AGE * spec.maxAge));

  const atServer = walk(cpuOf(group, spec.cpu), { ...server, times: server.times * opens });
  const atCaller = walk(cpuOf(caller.visit.group, spec.callerCpu), {
    ...caller,
    times: caller.times * opens,
  });
  // With one round trip, the operating system answers before the process does its part.
  const handshake = spec.roundTrips * roundTrip + (spec.roundTrips > 1 ? atServer.time : 0) + atCaller.time;
  const result = { time: opens * handshake + tests * roundTrip, roundTrips: opens * spec.roundTrips + tests };
  const inUse = (opens * handshake + outcome.time + roundTrip / 2) / SECOND / callsEach;
  holdConnections(server, inUse, spec.memory, 'by requests');
  if (neverReuses(spec) || server.times === 0) return result;

  const open = Math.max(min, (1 - expired) * kept);
  holdConnections(server, Math.max(0, perCall(open, SECOND) - inUse), spec.memory, 'at any load');
  const inBurst = Math.max(1, Math.ceil(busy)) + BURST * Math.sqrt(busy);
  if (inBurst <= min) return result;

  const { system } = server;
  if (surplus > SHARE_MAX) system.ignore('that evenly spaced calls open fewer connections', group.name);
  const limited = [
    ...(slotsOf(group) < Infinity ? [SLOTS] : []),
    ...(group.stated!.runtime?.memory ? [MEMORY] : []),
  ];
  if (limited.length > 0)
    system.ignore('the idle connections that pools keep after a burst', group.name, { resources: limited });
  const lifetime = Math.min(idle, spec.maxAge);
  const most = Math.min(1, perCall(inBurst, lifetime));
  if (lifetime < Infinity) {
    const what = 'the connections that pools open again for bursts';
    const resources = [CORES, CPU_LIMIT, 'threads'];
    const matters = (cpu: number) => most * cpu > SHARE_MAX * outcome.time;
    system.ignore(what, group.name, matters(spec.cpu) ? { resources } : undefined);
    if (most * spec.roundTrips > SHARE_MAX)
      for (const { name } of [group, caller.visit.group]) system.ignore(what, name, { prices: ['transfer'] });
    if (matters(handshake) && caller.visit.group.model)
      system.ignore(what, caller.visit.group.name, { resources: 'all', prices: ['execution'] });
  }
  return result;
}
