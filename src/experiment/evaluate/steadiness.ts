/**
 * Decides whether the runs of a scenario reach a steady state, and explains why if they do not.
 *
 * A steady state requires constant load, no faults and no growing backlog. The runs must also be long compared with
 * the time for which a queue's length stays correlated (`stats/correlation.ts`). That time increases with utilisation.
 */

import { greatest, sumOf } from '../../kernel/collect.js';
import { type Duration, SECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { dailyIn, totalRate, varies } from '../../scenario/time-of-day.js';
import { trackDaily } from './steadiness/daily.js';
import { findGrowth, type Growth } from './steadiness/growing.js';
import { createObserved, type Observed, observeRun } from './steadiness/observed.js';
import { ANY_SPAN, neededSpans, RELIABLE, reliabilityOf } from './steadiness/reliability.js';
import type { StatedQueue } from './steadiness/station.js';
import type { Steadiness, SteadinessTracker } from './steadiness/types.js';

/** Safety margin of estimated durations. */
const MARGIN = 1.25;
/** Maximum factor by which runs are lengthened on the basis of an estimate from a short run. */
const FARTHEST = 100;
/** The longest duration to recommend is 100 days, because virtual time ends after 104 days. */
const LONGEST: Duration = 100 * 86_400 * SECOND;

/** If a backlog's trend is unclear, runs are lengthened by this factor, which halves the standard error of the trend. */
const UNCLEAR_FACTOR = 4;

/** `loads` holds the load of each node group's stations as stated in the scenario, if it is known. */
export function trackSteadiness(
  scenario: Scenario,
  loads: ReadonlyMap<string, StatedQueue>,
): SteadinessTracker {
  if (dailyIn(scenario.clients).some((each) => varies(each, scenario))) {
    const { add, spans, steadiness } = trackDaily(scenario, loads);
    return {
      ...ANY_LENGTH,
      add,
      spans,
      get steadiness() {
        return steadiness();
      },
    };
  }
  const observed = createObserved(scenario, loads);
  const longer = UNCLEAR_FACTOR * (scenario.duration - scenario.warmUp);
  let found: { growth?: Growth; steadiness?: Steadiness } = {};
  const growth = () => (found.growth ??= findGrowth(observed));
  return {
    add(metrics, deployments = []) {
      observeRun(observed, metrics, deployments);
      found = {};
    },
    get steadiness() {
      found.steadiness ??= steadinessOf(observed, growth());
      return found.steadiness;
    },
    get exempt() {
      return growth().exempt;
    },

    grows: (of, resource) => growth().growing.some((each) => each.of === of && each.resource === resource),
    spans: (runs) =>
      growth().unclear.length > 0 ? { start: longer, steady: longer } : neededSpans(observed, runs),
    reliability: (of, resource, operation) =>
      reliabilityOf(observed, [...growth().growing, ...growth().exempt], of, resource, operation),
  };
}

function steadinessOf(observed: Observed, { growing, unclear }: Growth): Steadiness {
  const { scenario, change, finals, runs } = observed;
  const { duration, warmUp } = scenario;
  const [why, span] = [change?.why, duration - warmUp];
  const fastest = greatest(growing, ({ perSecond }) => perSecond);
  if (fastest !== undefined) {
    const others = fastest.keyClass && { others: growing.filter((each) => each !== fastest) };
    return { kind: 'growing', why, isAtPeak: isAtPeak(scenario), ...fastest, ...others };
  }
  if (unclear[0] !== undefined) {
    const needs = roundUp(warmUp + UNCLEAR_FACTOR * span);
    return { kind: 'unclear', why, needs, isChanging: finals.length > 0, ...unclear[0] };
  }
  if (why !== undefined) return { kind: 'changing', why };
  const { steady: needed, slowest } = neededSpans(observed, runs);
  if (needed <= span || slowest === undefined) return { kind: 'steady' };
  const most = Math.min(FARTHEST * duration, LONGEST);
  return { kind: 'too short', needs: roundUp(Math.min(warmUp + MARGIN * needed, most)), slowest };
}

function isAtPeak({ clients, duration }: Scenario): boolean {
  const daily = dailyIn(clients);
  return daily.some(({ peak }) => peak > 1) && totalRate(daily, duration) > sumOf(daily, ({ mean }) => mean);
}

/** Treats runs of any length as steady. It is used for runs that are compared only with equally short runs. */
export const ANY_LENGTH: SteadinessTracker = {
  add() {},
  steadiness: { kind: 'steady' },
  exempt: [],

  grows: () => false,
  spans: () => ANY_SPAN,
  reliability: () => RELIABLE,
};

/** Rounds up to two digits. */
export function roundUp(time: Duration): Duration {
  if (time === Infinity) return time;
  let step = 1;
  while (time / step > 100) step *= 10;
  return Math.ceil(time / step) * step;
}
