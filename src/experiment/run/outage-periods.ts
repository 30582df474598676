/** The outages of a scenario: each fault or burst of load, with the time that the system needs to recover from it. */

import type { Period } from '../../analysis/record/grid.js';
import { numbersFrom } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { startsOf } from '../../scenario/timing.js';
import { isPermanent } from '../../sim/faults/index.js';
import { isListener } from '../../sim/workload/client-group.js';
import { isActive, rateOf } from './load.js';
import type { PlannedScenario } from './run-plan.js';
import { isCyclic } from './stated-changes.js';

/** The time of a fault or, without `fault`, of a burst of load. */
interface Disturbance extends Period {
  readonly fault?: string;
}

export interface OutagePeriod extends Period {
  readonly disturbances: readonly Disturbance[];
}

/** The load is a burst while it exceeds its median by this factor. */
const BURST_FACTOR = 1.2;
/** The load is examined at this many even steps, and wherever a profile has a point. */
const LOAD_STEPS = 200;
/** The assumed length of the effects of a fault that has no end, such as a permanent crash or a flush. */
const OPEN_FAULT = 30 * SECOND;
/** Each outage is one more reading of each run. Beyond this number, those that lie closest together count as one. */
const OUTAGES_MAX = 4;

/**
 * If a pilot run has found the recovery, the first outage lasts from the first fault until then, and faults with quiet time
 * between them are outages of their own too. Otherwise a recovery is taken to last as long as its disturbance.
 */
export function outagePeriods(scenario: PlannedScenario): readonly OutagePeriod[] {
  const { warmUp, duration, plan, timing } = scenario;
  const faults = scenario.faults.filter((each) => !isPermanent(each) && !(plan?.outage && isCyclic(each)));
  const disturbances = (open: Duration) =>
    faults.map(
      ({ text, at, duration = open }): Disturbance => ({ fault: text, from: at, to: at + duration }),
    );
  if (plan?.outage === undefined)
    return joined([...disturbances(OPEN_FAULT), ...burstsOf(scenario)], 0, {
      from: warmUp,
      to: duration,
    }).filter(({ from, to }) => 2 * (to - from) <= duration - warmUp);
  const all = [...disturbances(Infinity), ...startsOf(timing?.plans).map((from) => ({ from, to: Infinity }))];
  const recovery = plan.outage.to - all.reduce((last, { to }) => Math.max(last, to), 0);
  const parts = joined(all, recovery, plan.outage);
  return [{ ...plan.outage, disturbances: all }, ...(parts.length > 1 ? parts : [])];
}

/** Adds the recovery to each disturbance, and joins those that then overlap. */
function joined(all: readonly Disturbance[], recovery: Duration, within: Period): readonly OutagePeriod[] {
  const apart: { from: Instant; to: Instant; disturbances: Disturbance[] }[] = [];
  for (const each of all.toSorted((a, b) => a.from - b.from)) {
    const from = Math.max(within.from, each.from);
    const to = Math.min(within.to, each.to + Math.max(recovery, each.to - each.from));
    if (to <= from) continue;
    if (from > (apart.at(-1)?.to ?? -1)) apart.push({ from, to, disturbances: [] });
    const last = apart.at(-1)!;
    last.to = Math.max(last.to, to);
    last.disturbances.push(each);
  }
  const gapBefore = (i: number) => apart[i]!.from - (apart[i - 1]?.to ?? -Infinity);
  const starts = [...apart.keys()]
    .sort((a, b) => gapBefore(b) - gapBefore(a))
    .slice(0, OUTAGES_MAX)
    .sort((a, b) => a - b);
  return starts.map((start, i) => {
    const own = apart.slice(start, starts[i + 1]);
    return { from: own[0]!.from, to: own.at(-1)!.to, disturbances: own.flatMap((each) => each.disturbances) };
  });
}

/** The periods in which a client group sends clearly more than it usually does, or than it did at the instant `reference`. */
export function burstsOf({ clients, warmUp, duration }: Scenario, reference?: Instant): readonly Period[] {
  return clients.flatMap((group) => {
    const { arrivals } = group;
    if (isListener(group)) return [];
    // A trace can have a burst at any time.
    if (arrivals.kind === 'trace') return [{ from: warmUp, to: duration }];
    const rate = rateOf(arrivals, group.from);
    const until = Math.min(
      group.until,
      rate ? group.from + Math.ceil((group.maxOperations / rate) * SECOND) : Infinity,
    );
    const isConstant = !['profile', 'daily', 'batches'].includes(arrivals.kind);
    const isMostlyActive = 2 * (Math.min(until, duration) - Math.max(group.from, warmUp)) > duration - warmUp;
    if (isConstant && isMostlyActive && group.from <= (reference ?? Infinity)) return [];
    const steps = numbersFrom(0, LOAD_STEPS).map(
      (i) => warmUp + Math.floor((i * (duration - warmUp)) / LOAD_STEPS),
    );
    const loadAt = (at: Instant) =>
      isActive(group, at) && at < until ? (rateOf(arrivals, at) ?? group.count) : 0;
    const median = steps.map(loadAt).sort((a, b) => a - b)[LOAD_STEPS / 2]!;
    const usual = reference === undefined ? median : Math.min(median, loadAt(reference));
    const points = arrivals.kind === 'profile' ? arrivals.points.map(({ at }) => at) : [];
    const instants = [...new Set([...steps, group.from, until, ...points])]
      .filter((at) => at < duration)
      .sort((a, b) => a - b);
    const bursts: Period[] = [];
    for (const [i, at] of instants.entries()) {
      const to = instants[i + 1] ?? duration;
      if (Math.max(loadAt(at), loadAt(to - 1)) <= BURST_FACTOR * usual) continue;
      bursts.push({ from: bursts.at(-1)?.to === at ? bursts.pop()!.from : at, to });
    }
    return bursts;
  });
}
