/**
 * Quiet time dilutes an outage, so a bound on the whole run would pass if only the run were long enough. Each run is therefore
 * read again in each outage. If Foretell has chosen the duration, these readings decide such bounds. Otherwise they give a warning.
 */

import type { Evaluation } from '../../analysis/check/evaluation.js';
import { cellAt } from '../../analysis/record/grid.js';
import { levelSignal, stepsToRecover } from '../../analysis/record/recovery.js';
import { stocksOf, usualLevels } from '../../analysis/record/stocks.js';
import type { RunRecord } from '../../analysis/run-record.js';
import { isDraining, transientOf } from '../../analysis/stats/drift.js';
import { cached } from '../../kernel/cached.js';
import type { Instant } from '../../kernel/time.js';
import { limitsImprovement } from '../../scenario/expectations/bounded.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import { isMetric } from '../../scenario/expectations/index.js';
import { withoutBound } from '../../scenario/expectations/keyword.js';
import type { Windowed } from '../../scenario/expectations/windowed.js';
import { gridOf } from './grid.js';
import { notContinued } from './other-times.js';
import { type OutagePeriod, outagePeriods } from './outage-periods.js';
import { type PlannedScenario, withPlan } from './run-plan.js';
import { changesOf, disturbedFrom } from './stated-changes.js';

interface Evaluated {
  readonly evaluations: readonly Evaluation[];
}

export interface Outage extends OutagePeriod {
  /** The scenario that measures only this period, with the bounds that apply to it. */
  readonly scenario: PlannedScenario;
}

export function canBeDiluted(bound: Windowed['inner']): boolean {
  if (bound.metric.kind === 'max' || limitsImprovement(bound)) return false;
  if (bound.kind === 'bound') return bound.during === 'always';
  return bound.unit !== 'duration' || bound.comparison.startsWith('<');
}

/** Whether the outages decide their bounds. */
export const hasDecidingOutages = ({ plan }: PlannedScenario): boolean => plan?.outage !== undefined;

/** The outages in which a bound is to be read. A metric that has a bound on every window needs no warning. */
export const outagesOf = cached((scenario: PlannedScenario): readonly Outage[] => {
  const hasWindows = ({ text }: Expectation) =>
    [...scenario.expect, ...scenario.observe].some(
      (other) => other.kind === 'in every' && withoutBound(other.inner.text) === withoutBound(text),
    );
  const expect = scenario.expect.filter(
    (each) => isMetric(each) && canBeDiluted(each) && (hasDecidingOutages(scenario) || !hasWindows(each)),
  );
  if (expect.length === 0) return [];
  const whole = notContinued(withPlan(scenario, { outage: undefined, stopsIfHopeless: undefined }));
  return outagePeriods(scenario).map((period) => ({
    ...period,
    scenario: { ...whole, expect, observe: [], report: [], warmUp: period.from, duration: period.to },
  }));
});

/** The evaluations of a run that count: those of the first outage that violates a bound, unless the whole run already does. */
export const evaluationsOf = (
  scenario: PlannedScenario,
  { evaluations, duringOutages = [] }: Evaluated & { readonly duringOutages?: readonly Evaluated[] },
): readonly Evaluation[] =>
  evaluations.map((whole, i) => {
    if (whole.verdict === 'fail' || !hasDecidingOutages(scenario)) return whole;
    const index = outagesOf(scenario)[0]?.scenario.expect.indexOf(scenario.expect[i]!) ?? -1;
    const own = duringOutages
      .flatMap((each) => each.evaluations[index] ?? [])
      .filter(({ checked }) => checked);
    return own.find(({ verdict }) => verdict === 'fail') ?? own[0] ?? whole;
  });

/**
 * When failures, latencies and queues are back at their levels from before the first disturbance, or have settled at
 * others. Returns `Infinity` if the run does not show that. Failures never count as settled, because a failover may end them.
 */
export function recoveryOf(
  scenario: PlannedScenario,
  { timeSeries, seed }: RunRecord,
  plansEndAt: Instant,
): Instant {
  // A failure mode has finer cells, but must get the same times as its replay.
  const grid = gridOf(scenario, false, seed);
  const start = cellAt(grid, disturbedFrom(scenario));
  const disturbed = cellAt(grid, Math.max(plansEndAt, ...changesOf(scenario))) - start;
  const cells = stocksOf(
    timeSeries,
    grid.borders.map((at) => cellAt(timeSeries.grid, at)),
  )
    .filter(({ kind }) => kind !== 'use')
    .map((stock) => {
      const { kind, levels, grain } = stock;
      const after = levels.slice(start);
      const stepsTo = (normal: number[]) => stepsToRecover([levelSignal(after, normal, grain)], disturbed);
      const back = stepsTo(usualLevels(stock, start));
      if (back < Infinity || kind === 'failures' || (kind === 'queue' && isDraining(after))) return back;
      // Without a queue, a latency only fades, as while a cache refills. Waiting for that would dilute the outage.
      if (2 * transientOf(after, grain) > after.length) return kind === 'queue' ? Infinity : 0;
      return stepsTo(after.slice(Math.floor(after.length / 2)));
    });
  return Math.max(plansEndAt, grid.borders[start + Math.max(0, ...cells)] ?? Infinity);
}
