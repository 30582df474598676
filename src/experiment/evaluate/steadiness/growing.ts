/** Decides which backlogs grow, from the test in `stats/growth.ts` and from what the scenario states. */

import { stationKey } from '../../../analysis/metrics/station.js';
import {
  drains,
  EMPTY_LENGTH,
  emptySeries,
  hasBuiltUp,
  rises,
  type Trend,
} from '../../../analysis/stats/growth.js';
import { greatest, sumOf } from '../../../kernel/collect.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isInstant } from '../../../sim/faults/index.js';
import { CORES, MACHINE_CPU } from '../../../sim/pods/resources.js';
import { isExempt } from '../../run/key-classes.js';
import { type BacklogSums, measuredTrend, plainBacklog } from './backlog.js';
import { isQueue, queuesBefore } from './clients.js';
import { awaitedStations, type Observed, usedStations } from './observed.js';
import {
  confirmedSaturation,
  hasSpareServers,
  isBusy,
  isOverloaded,
  isSaturated,
  type StationSums,
} from './station.js';
import type { Backlog, SteadinessTracker } from './types.js';

export interface Growth extends Pick<SteadinessTracker, 'exempt'> {
  readonly growing: readonly Backlog[];
  readonly unclear: readonly Backlog[];
}

export function findGrowth(observed: Observed): Growth {
  const { examined, scalingOut, runs } = observed;
  const certain = usedStations(observed).flatMap((station) => certainBacklog(observed, station) ?? []);
  const withTrend = (trend: Trend) =>
    [...examined.backlogs.values()].filter(
      (sums) => (certain.includes(sums) ? 'growing' : trendAt(observed, sums)) === trend,
    );
  const matters = (sums: BacklogSums) => !isIgnored(observed, sums);
  const describe = (sums: BacklogSums) => backlogOf(observed, sums, certain.includes(sums));
  const rising = withTrend('growing');
  // While nodes are still being added, only a longer run shows whether they catch up with a backlog.
  const mayCatchUp = 2 * scalingOut >= Math.max(1, runs);
  const growing = mayCatchUp ? [] : rising.filter(matters);
  const unclear = [...(mayCatchUp ? rising : []), ...withTrend('unclear'), ...growingAtEnd(observed)];
  return {
    growing: growing.map(describe),
    unclear: unclear.filter(matters).map(describe),
    exempt: rising.filter((sums) => !matters(sums)).map(describe),
  };
}

/** The backlog that must grow because the rates in the scenario saturate this station, if there is one. */
function certainBacklog(
  { loads, stations, examined, scenario }: Observed,
  station: StationSums,
): BacklogSums | undefined {
  const { backlogs } = examined;
  const own = stationKey(station.group, station.resource);
  const stated = loads.get(station.group);
  if (stated === undefined || stated.bounded) return undefined;
  if (stated.load !== undefined) return isOverloaded(stated.load) ? backlogs.get(own) : undefined;
  const saturation = confirmedSaturation(station, stated);
  if (saturation === undefined || [...backlogs.values()].some(({ rejected }) => rejected > 0))
    return undefined;
  // The backlog may form at a resource that is held meanwhile, such as the threads in front of the cores.
  // Behind a message queue, it forms at the broker.
  const brokers = [station, ...saturation.holders].flatMap(({ group }) => queuesBefore(scenario, group));
  const holders = saturation.holders.filter(
    ({ group, resource }) =>
      stations.has(stationKey(group, resource)) || (group !== station.group && !brokers.includes(group)),
  );
  const keys = [own, ...holders.map(({ group, resource }) => stationKey(group, resource))];
  if (keys.some((key) => stations.get(key)?.queueLimit !== Infinity)) return undefined;
  const queues = [...backlogs].flatMap(([key, sums]) =>
    keys.includes(key) || [station, ...holders].some(({ group }) => feeds(scenario, sums, group)) ? sums : [],
  );
  const longest = greatest(queues, ({ series }) => series.within)!;
  const { series } = longest;
  if (saturation.isScheduled) return series.within > 0 ? longest : undefined;
  const isQueued = saturation.mustQueue ? series.within > EMPTY_LENGTH * series.runs : hasBuiltUp(series);
  return isQueued ? longest : undefined;
}

/** The measured trend. For a station, the utilisation confirms or explains a rise. */
function trendAt(observed: Observed, sums: BacklogSums): Trend {
  const { series, group, name } = sums;
  const station = observed.stations.get(stationKey(group, name));
  const stated = observed.loads.get(group);
  if (isInLivelock(observed, sums)) return 'growing';
  const trend = measuredTrend(sums);
  // A slight overload first fills the bounded buffers behind a queue, such as the consumer slots of its consumers.
  const risesLate = 2 * series.neverEmptyLate >= series.runs && rises(series);
  // A queue that closed-loop clients fill rises at first, but only until all of them wait in it.
  if (station === undefined && trend === 'growing' && mayHoldOnlyClients(observed, sums)) return 'unclear';
  if (station === undefined)
    return trend === 'none' && (risesLate || mayFeedSaturated(observed, sums)) ? 'unclear' : trend;
  if (stated?.bounded || stated?.load !== undefined) return 'none';
  if (rises(series) && isSaturated(station) && exceedsClosedLoop(observed, sums)) return 'growing';
  // After a rise in load, a queue is longer than before. With spare servers, only further growth is suspicious.
  const isExplained = observed.change !== undefined && hasSpareServers(station) && trend === 'unclear';
  return trend === 'none' || isExplained || observed.isClosed || station.dropped > 0 ? 'none' : 'unclear';
}

/** After a fault that has no end, a failover may yet release the work. */
const isInLivelock = ({ scenario }: Observed, { livelock }: BacklogSums): boolean =>
  livelock > 0 &&
  scenario.faults.every(({ duration, action }) => duration !== undefined || isInstant(action));

/** Whether the backlog holds the messages of these consumers: at their broker, or in one of their inputs, such as a partition. */
const feeds = (scenario: Scenario, { group, together }: BacklogSums, consumers: string): boolean =>
  group === consumers ? together.runs > 0 : queuesBefore(scenario, consumers).includes(group);

/** Consumers with a lower utilisation keep up, however small the sample is. */
const SATURATED_MIN = 0.9;

/**
 * Whether messages wait for consumers whose load the runs cannot distinguish from 100 %. The queue then wanders so
 * slowly that a short run shows no trend. The work of n random messages has a relative variance of about 2 / n.
 */
function mayFeedSaturated(observed: Observed, sums: BacklogSums): boolean {
  const { series, rejected } = sums;
  if (observed.change !== undefined || observed.isClosed || rejected > 0 || series.within < series.runs)
    return false;
  return usedStations(observed).some(
    ({ group: consumers, busy, time, servers, arrivals }) =>
      busy / (time * servers) >= Math.max(SATURATED_MIN, 1 - 3 * Math.sqrt(2 / arrivals)) &&
      feeds(observed.scenario, sums, consumers),
  );
}

/**
 * Lists the backlogs that grow at the end of a run, which a late fault may explain. Those that drain after the last
 * change are left out. A resource that they feed stays saturated meanwhile, so it counts only if its own queue rises.
 */
function growingAtEnd(observed: Observed): readonly BacklogSums[] {
  const { finals, scenario } = observed;
  const suspects = finals
    .flatMap(({ backlogs }) => [...backlogs.values()])
    .filter((sums) => !isIgnored(observed, sums))
    .filter((sums) => measuredTrend(sums) !== 'none' && exceedsClosedLoop(observed, sums));
  const draining = suspects.filter((each) => drains(whenCalm(observed, each)));
  const isFed = ({ group }: BacklogSums) =>
    draining.some((each) => each.group !== group && reachedFrom(scenario.nodes, each.group).has(group));
  return suspects.filter(
    (each) => !draining.includes(each) && (!isFed(each) || rises(whenCalm(observed, each))),
  );
}

const whenCalm = ({ calm }: Observed, { group, name }: BacklogSums) =>
  calm.backlogs.get(stationKey(group, name))?.series ?? emptySeries();

/** Whether each item in the queue may be a closed-loop client that waits. Clients do not wait for stored messages. */
const mayHoldOnlyClients = (observed: Observed, sums: BacklogSums): boolean =>
  observed.isClosed &&
  sums.together.runs === 0 &&
  !isQueue(observed.scenario, sums.group) &&
  !exceedsClosedLoop(observed, sums);

const isIgnored = ({ scenario, classes }: Observed, sums: BacklogSums): boolean =>
  isExempt(scenario, sums) || classes.bypasses(sums);

/** Whether the queue is longer than the closed-loop clients alone can make it. */
const exceedsClosedLoop = ({ scenario }: Observed, { series }: BacklogSums): boolean =>
  series.last >
  series.runs * sumOf(scenario.clients, ({ arrivals, count }) => (arrivals.kind === 'closed' ? count : 0));

/** The mean number of threads without a core from which a pool counts as short of CPU. */
const WAITING_THREADS_MIN = 0.5;

/** A node's cores count as busy while they wait for a core of its machine, so the pool must be named instead. */
function shortMachinesOf({ scenario, examined }: Observed, { group, name }: BacklogSums) {
  const pool = scenario.nodes.find((each) => each.name === group)?.lifecycle?.machines;
  if (name !== CORES || pool === undefined) return undefined;
  const series = examined.backlogs.get(stationKey(pool, MACHINE_CPU))?.series;
  return series && series.last > WAITING_THREADS_MIN * series.runs ? { shortMachines: pool } : undefined;
}

/** A group whose resources are all less busy is not short of capacity. */
const IDLE_UTILISATION_MAX = 0.5;

/** The input of a group also grows if the group cannot read it. */
function idlenessOf({ examined }: Observed, { group, together, series }: BacklogSums) {
  const own = [...examined.backlogs.values()].filter((each) => each.group === group);
  const idleAt = Math.max(...own.map(({ lateUtilisation }) => lateUtilisation)) / series.runs;
  return together.runs > 0 && idleAt < IDLE_UTILISATION_MAX ? { idleAt } : undefined;
}

function backlogOf(observed: Observed, sums: BacklogSums, certain: boolean): Backlog {
  const backlog = plainBacklog(sums);
  const station = observed.stations.get(stationKey(sums.group, sums.name));
  if (isInLivelock(observed, sums)) return { ...backlog, livelock: sums.livelock };
  if (station === undefined) return { ...backlog, ...(!certain && idlenessOf(observed, sums)) };
  const { servers, isHeld, isThrottled } = station;
  const isAwaited = observed.scenario.clients.some(({ name }) =>
    awaitedStations(observed, name).includes(station),
  );
  return {
    ...backlog,
    servers,
    allBusy: isBusy(station),
    ...(isThrottled && { isThrottled }),
    ...shortMachinesOf(observed, sums),
    ...(isHeld === false && { isAwaited }),
    ...(certain && { queueLimit: undefined }),
    certain,
  };
}
