/**
 * Decides whether the runs of a scenario reach a steady state, and explains why if they do not.
 *
 * A steady state requires constant load, no faults and no growing backlog. The runs must also be long compared with
 * the time for which a queue's length stays correlated (`stats/correlation.ts`). That time increases with utilisation.
 */

import { isWithin, stationKey } from '../../analysis/metrics/station.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { dailyIn, totalRate, varies } from '../../scenario/time-of-day.js';
import { calmPeriod, changeOf, examinedPeriod, finalPeriods } from '../run/constant-load.js';
import { isExempt } from '../run/key-classes.js';
import { roomOf } from './batch-fed.js';
import {
  addBacklogs,
  type BacklogSums,
  growsLate,
  isScalingOut,
  spanForBurst,
  trendOf,
  windowsIn,
  withoutDraining,
} from './steadiness/backlog.js';
import { selectedClasses, trackClasses } from './steadiness/classes.js';
import { behindQueues, trackClients } from './steadiness/clients.js';
import { trackDaily } from './steadiness/daily.js';
import type { Memory } from './steadiness/length.js';
import { missingShare, startSpan, steadySpan } from './steadiness/length.js';
import {
  addStation,
  createSums,
  grows,
  hasRoom,
  hasSpareServers,
  isBusy,
  isFilled,
  isOverrun,
  isSpared,
  memoryOf,
  type StatedQueue,
  type StationSums,
} from './steadiness/station.js';
import type {
  Backlog,
  Queue,
  Reliability,
  Spans,
  Steadiness,
  SteadinessTracker,
} from './steadiness/types.js';

/** Safety margin of estimated durations. */
const MARGIN = 1.25;
/** Maximum factor by which runs are lengthened on the basis of an estimate from a short run. */
const FARTHEST = 100;
/** The longest duration to recommend is 100 days, because virtual time ends after 104 days. */
const LONGEST: Duration = 100 * 86_400 * SECOND;

/** If a backlog's trend is unclear, runs are lengthened by this factor, which halves the standard error of the trend. */
const UNCLEAR_FACTOR = 4;

const NOTHING: Spans = { start: 0, steady: 0 };
const STEADY: Reliability = {
  ...{ growing: false, independent: undefined, filled: true },
  rough: { independent: Infinity, missing: 0 },
};

/** `loads` holds the load of each node group's stations as stated in the scenario, if it is known. */
export function trackSteadiness(
  scenario: Scenario,
  loads: ReadonlyMap<string, StatedQueue>,
): SteadinessTracker {
  const { duration, warmUp, clients } = scenario;
  const change = changeOf(scenario);
  const daily = dailyIn(clients);
  if (daily.some((each) => varies(each, scenario))) {
    const { add, spans, steadiness } = trackDaily(scenario, loads, change!.why);
    return {
      ...ANY_LENGTH,
      add,
      spans,
      get steadiness() {
        return steadiness();
      },
    };
  }
  const isAtPeak =
    daily.some(({ peak }) => peak > 1) &&
    totalRate(daily, duration) > daily.reduce((sum, { mean }) => sum + mean, 0);
  const span = duration - warmUp;
  const undisturbed = examinedPeriod(scenario);
  const finals = finalPeriods(scenario).map((period) => ({ period, sums: new Map<string, BacklogSums>() }));
  const calm = { period: calmPeriod(scenario), sums: new Map<string, BacklogSums>() };
  const backlogs = new Map<string, BacklogSums>();
  const stations = new Map<string, StationSums>();
  const clientTracker = trackClients(clients, loads, scenario.keyClasses);
  const selected = selectedClasses(scenario);
  const classTracker = trackClasses(selected);
  const asynchronous = new Map(clients.map((group) => [group.name, behindQueues(scenario, group)]));
  let runs = 0;
  /** The number of runs at whose end a group was still growing. */
  let scalingOut = 0;

  const demand = clients.reduce(
    (sum, { arrivals, count }) => sum + (arrivals.kind === 'closed' ? count : 0),
    0,
  );

  const all = () => [...stations.values()].filter(({ arrivals }) => arrivals > 0);
  const stationsOf = (client: string, operation?: string) =>
    all().filter((station) => clientTracker.waitsFor(client, operation, station));
  const isIgnored = (sums: BacklogSums) => isExempt(scenario, sums) || classTracker.bypasses(sums);
  const isGrowing = (each: StationSums) => grows(each, loads.get(each.group), demand);
  // Lists the backlogs with the given trend. For a station, its utilisation and configured load are considered too.
  const allWith = (trend: 'growing' | 'unclear') =>
    [...backlogs].flatMap(([key, sums]) => {
      const [station, stated] = [stations.get(key), loads.get(sums.group)];
      if (station === undefined) {
        const own = trendOf(sums);
        return (own === 'none' && growsLate(sums) ? 'unclear' : own) === trend ? sums : [];
      }
      if (isGrowing(station)) return trend === 'growing' && station.arrivals > 0 ? sums : [];
      const isKnown = stated?.bounded === true || stated?.load !== undefined || closed || station.dropped > 0;
      // After a rise in load, a queue is longer than before. With spare servers, only further growth is suspicious.
      const isExplained = change !== undefined && hasSpareServers(station) && trendOf(sums) === 'unclear';
      return trend === 'unclear' && !isKnown && !isExplained && trendOf(sums) !== 'none' ? sums : [];
    });
  const measuredWith = (trend: 'growing' | 'unclear') => allWith(trend).filter((sums) => !isIgnored(sums));
  // While nodes are still being added, only a longer run shows whether they catch up with a backlog.
  const withTrend = (trend: 'growing' | 'unclear') => {
    if (2 * scalingOut < Math.max(1, runs)) return measuredWith(trend);
    return trend === 'growing' ? [] : [...measuredWith('growing'), ...measuredWith('unclear')];
  };
  // Lists backlogs that grow at the end of a run. A late fault may explain this, so the trend counts only as unclear.
  const growingAtEnd = () =>
    withoutDraining(
      finals
        .flatMap(({ sums }) => [...sums.values()])
        .filter((sums) => !isIgnored(sums))
        .filter((sums) => trendOf(sums) !== 'none' && sums.changes.last > demand * sums.changes.runs),
      calm.sums,
      scenario,
    );
  const closed = clients.length > 0 && clients.every(({ arrivals }) => arrivals.kind === 'closed');
  const memory = (each: StationSums): Memory => {
    const held = all().find((other) => isWithin(each, other, all()));
    const own = memoryOf(
      each,
      loads.get(each.group),
      Math.min(held ? held.servers / held.nodes : Infinity, roomOf(scenario, each.group, each.resource)),
    );
    return closed
      ? { ...own, correlation: Math.min(own.correlation, clientTracker.round(runs * span)) }
      : own;
  };
  const spans = (many: number): Spans & { readonly slowest?: Queue } => {
    if (withTrend('unclear').length + growingAtEnd().length > 0)
      return { start: UNCLEAR_FACTOR * span, steady: UNCLEAR_FACTOR * span };
    if (change !== undefined) return NOTHING;
    const awaited =
      selected.length > 0
        ? selected.flatMap(({ client, name }) => stationsOf(client, name))
        : clients.flatMap(({ name }) => stationsOf(name));
    const those = clients.length === 0 ? all() : awaited;
    const each = those.map((station) => {
      const of = { ...memory(station), runs: many, warmUp };
      const { group, resource, servers } = station;
      return { start: startSpan(of), steady: steadySpan(of), slowest: { group, resource, servers } };
    });
    const bursts = [...backlogs.values()]
      .filter((sums) => !classTracker.bypasses(sums))
      .map((sums) => {
        const needed = spanForBurst(sums, span);
        return {
          start: needed,
          steady: needed,
          slowest: { group: sums.group, resource: sums.name, servers: Infinity },
        };
      });
    return [...each, ...bursts].reduce(
      (most, one) => ({
        ...(one.steady > most.steady ? one : most),
        start: Math.max(most.start, one.start),
      }),
      NOTHING as Spans & { readonly slowest?: Queue },
    );
  };
  const reliabilityOf = (of: readonly StationSums[]): Reliability => {
    const growing = of.some(isGrowing);
    const filled = growing || of.every((each) => isFilled(each, warmUp, span));
    const memories = of.map(memory).filter(({ correlation }) => correlation > 0);
    if (memories.length === 0) return { ...STEADY, growing, filled };
    const started = memories.every((each) => startSpan({ ...each, runs, warmUp }) <= span);
    const least = Math.min(
      ...memories.map(({ correlation, queues }) => (runs * queues * span) / (2 * correlation)),
    );
    const missing = Math.max(...memories.map(({ correlation }) => missingShare(correlation, warmUp, span)));
    return {
      ...{ growing, filled, independent: started ? least : 0 },
      rough: { independent: least, missing },
    };
  };
  const backlogOf = ({
    group: of,
    name: resource,
    time,
    offered,
    completed,
    period,
    keyClass,
    ...sums
  }: BacklogSums): Backlog => {
    const station = stations.get(stationKey(of, resource));
    const { changes } = period === undisturbed ? (station ?? sums) : sums;
    const [from, to] = [changes.first, changes.last].map((sum) => sum / Math.max(1, changes.runs));
    const perSecond = (to! - from!) / ((period.to - period.from) / SECOND);
    const rates = { offered: (offered * SECOND) / time, completed: (completed * SECOND) / time };
    const certain = station !== undefined && loads.get(of)?.load !== undefined;
    // Jobs that retry a full queue pile up outside it, so the limit matters only while the queue has room.
    const isFilling = !certain && station !== undefined && hasRoom(station, to!);
    const busy = { servers: station?.servers ?? Infinity, allBusy: station !== undefined && isBusy(station) };
    const awaited = station?.isHeld === false && {
      isAwaited: clients.some(({ name }) => stationsOf(name).includes(station)),
    };
    return {
      of,
      resource,
      ...(keyClass && { keyClass }),
      ...busy,
      ...awaited,
      ...(isFilling && { queueLimit: station.queueLimit }),
      from: from!,
      to: to!,
      perSecond,
      ...rates,
      certain,
    };
  };

  const examine = (): Steadiness => {
    const [first, ...others] = withTrend('growing').map(backlogOf);
    if (first !== undefined) {
      const fastest = others.reduce((most, each) => (each.perSecond > most.perSecond ? each : most), first);
      const slower = [first, ...others].filter((each) => each !== fastest);
      return {
        kind: 'growing',
        why: change?.why,
        isAtPeak,
        ...fastest,
        ...(fastest.keyClass && { others: slower }),
      };
    }
    const [unclear] = [...withTrend('unclear'), ...growingAtEnd()].map(backlogOf);
    const needs = roundUp(warmUp + UNCLEAR_FACTOR * span);
    if (unclear !== undefined)
      return { kind: 'unclear', why: change?.why, needs, isChanging: finals.length > 0, ...unclear };
    if (change !== undefined) return { kind: 'changing', why: change.why };
    const { steady: needed, slowest } = spans(runs);
    if (needed <= span || slowest === undefined) return { kind: 'steady' };
    const most = Math.min(FARTHEST * duration, LONGEST);
    return { kind: 'too short', needs: roundUp(Math.min(warmUp + MARGIN * needed, most)), slowest };
  };
  let found: Steadiness | undefined;
  return {
    add(metrics, deployments = []) {
      runs += 1;
      if (deployments.some(isScalingOut)) scalingOut += 1;
      found = undefined;
      classTracker.add(metrics);
      for (const { period, sums } of [...finals, calm]) if (period) addBacklogs(sums, metrics, period);
      if (undisturbed === undefined) return;
      addBacklogs(backlogs, metrics, undisturbed);
      const windows = windowsIn(undisturbed, metrics.step);
      for (const [key, station] of metrics.stations) {
        const sums = stations.get(key) ?? createSums(station);
        stations.set(key, sums);
        addStation(sums, station, metrics, windows);
      }
      clientTracker.add(metrics);
    },
    get steadiness() {
      found ??= examine();
      return found;
    },
    get exempt() {
      return allWith('growing').filter(isIgnored).map(backlogOf);
    },
    get isOverrun() {
      return withTrend('growing').some(isOverrun);
    },
    grows: (of, resource) =>
      withTrend('growing').some(({ group, name }) => group === of && name === resource),
    spans,
    reliability(of, resource, operation) {
      // With changing load, metrics describe these runs only, so no steady state is required.
      if (change !== undefined) return STEADY;
      const own = resource === undefined ? undefined : stations.get(stationKey(of, resource));
      if (own !== undefined)
        return isGrowing(own) && isSpared(own, operation) ? STEADY : reliabilityOf([own]);
      const skipped = asynchronous.get(of);
      return skipped
        ? reliabilityOf(stationsOf(of, operation).filter(({ group }) => !skipped.has(group)))
        : STEADY;
    },
  };
}

/** Treats runs of any length as steady. It is used for runs that are compared only with equally short runs. */
export const ANY_LENGTH: SteadinessTracker = {
  add() {},
  steadiness: { kind: 'steady' },
  exempt: [],
  isOverrun: false,
  grows: () => false,
  spans: () => NOTHING,
  reliability: () => STEADY,
};

/** Rounds up to two digits. */
export function roundUp(time: Duration): Duration {
  if (time === Infinity) return time;
  let step = 1;
  while (time / step > 100) step *= 10;
  return Math.ceil(time / step) * step;
}
