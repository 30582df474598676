/** The time from the first fault until the recovery. Without a stated duration, bounds without a window apply to it. */

import type { Evaluation } from '../../analysis/check/evaluation.js';
import { cellAt } from '../../analysis/record/grid.js';
import { levelSignal, stepsToRecover } from '../../analysis/record/recovery.js';
import { stocksOf, usualLevels } from '../../analysis/record/stocks.js';
import type { RunRecord } from '../../analysis/run-record.js';
import { isDraining, transientOf } from '../../analysis/stats/drift.js';
import { cached } from '../../kernel/cached.js';
import type { Instant } from '../../kernel/time.js';
import { isMetric } from '../../scenario/expectations/index.js';
import { canBeDiluted } from './disturbed-bounds.js';
import { gridOf } from './grid.js';
import { notContinued } from './other-times.js';
import { type PlannedScenario, withPlan } from './run-plan.js';
import { changesOf, disturbedFrom } from './stated-changes.js';

interface Evaluated {
  readonly evaluations: readonly Evaluation[];
}

/** The scenario that measures only the outage, with the bounds that apply to it. It is `undefined` if there are none. */
export const outageOf = cached((scenario: PlannedScenario): PlannedScenario | undefined => {
  const outage = scenario.plan?.outage;
  const expect = scenario.expect.filter((each) => isMetric(each) && canBeDiluted(each));
  if (outage === undefined || expect.length === 0) return undefined;
  const whole = notContinued(withPlan(scenario, { outage: undefined, stopsIfHopeless: undefined }));
  return { ...whole, expect, observe: [], report: [], warmUp: outage.from, duration: outage.to };
});

/** The evaluations of a run that count: those of the outage, unless the whole run already violates a bound. */
export const evaluationsOf = (
  scenario: PlannedScenario,
  { evaluations, duringOutage }: Evaluated & { readonly duringOutage?: Evaluated },
): readonly Evaluation[] =>
  evaluations.map((whole, i) => {
    const own = duringOutage?.evaluations[outageOf(scenario)!.expect.indexOf(scenario.expect[i]!)];
    return own?.checked && whole.verdict !== 'fail' ? own : whole;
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
