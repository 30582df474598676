/** The mean stocks of the runs so far, and how their levels change. */

import { windowStep } from '../../../analysis/metrics/windows.js';
import { levelSignal, stepsToRecover } from '../../../analysis/record/recovery.js';
import { type Stock, usualLevels } from '../../../analysis/record/stocks.js';
import { SATURATED } from '../../../analysis/results/subject.js';
import { BATCHES, driftOf, RISE_MIN, riseOfMeans, transientOf } from '../../../analysis/stats/drift.js';
import { mean } from '../../../analysis/stats/interval.js';
import { put, sumOf } from '../../../kernel/collect.js';
import type { Duration } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { PlannedScenario } from '../../run/run-plan.js';
import { changesOf, disturbedFrom, longestCycle } from '../../run/stated-changes.js';
import type { RunSummary } from '../../run/summary.js';
import { BEGINNING } from '../constants.js';
import { onlyFills } from '../hazards/index.js';

export type Stocks = ReturnType<typeof trackStocks>;

export function trackStocks(scenario: PlannedScenario) {
  const { warmUp, duration, plan } = scenario;
  const step = windowStep(duration);
  const windows = Math.floor(duration / step);
  const sums = new Map<string, Stock & { readonly levels: number[] }>();
  let calmFrom = changesOf(scenario).findLast((at) => at <= duration) ?? 0;
  let runs = 0;
  const all = (): Stock[] =>
    Array.from(sums.values(), (each) => ({ ...each, levels: each.levels.map((sum) => sum / runs) }));
  const first = () => Math.ceil(Math.max(calmFrom, BEGINNING * duration, plan?.isLater ? 0 : warmUp) / step);
  const batchesFrom = (window: number) =>
    Math.floor(((windows - window) * step) / Math.max(step, longestCycle(scenario)));

  /** A queue that a change has filled, and that is neither empty nor full since, has drifted over the whole run. */
  const riseOf = ({ kind, levels, grain, limit }: Stock): number | undefined =>
    (kind === 'misses' ? riseOfMeans : driftOf)(levels.slice(first()), grain, batchesFrom(first())) ??
    (kind === 'queue' &&
    (batchesFrom(first()) < BATCHES.min || (calmFrom > step && 2 * levels.at(-1)! < limit))
      ? driftOf(levels, RISE_MIN)
      : undefined);

  const examined = ({ levels }: Stock): readonly number[] =>
    batchesFrom(first()) < BATCHES.min ? [] : levels.slice(first());

  const risesAfter = (window: number, stock: Stock): boolean =>
    (riseOf(stock) ?? driftOf(stock.levels.slice(window), stock.grain, batchesFrom(window))) !== undefined;

  const isCreeping = (stock: Stock): boolean =>
    calmFrom <= BEGINNING * BEGINNING * duration && isHighWaterMark(stock) && riseOf(stock) !== undefined;

  return {
    add({ stocks, faults, stopped }: Pick<RunSummary, 'stocks' | 'faults' | 'stopped'>): void {
      if (stopped !== undefined) return;
      runs += 1;
      for (const { job, to } of faults)
        if (job !== undefined) calmFrom = Math.max(calmFrom, Math.min(to, duration));
      for (const stock of stocks) {
        const key = `${stock.kind} ${stock.group} ${stock.name}`;
        const { levels } =
          sums.get(key) ?? put(sums, key, { ...stock, limit: limitOf(stock, scenario), levels: [] });
        for (const [i, level] of stock.levels.entries()) levels[i] = (levels[i] ?? 0) + level;
      }
    },
    all,
    /** The levels after the last fault or change of load. The list is empty if they are too few to show a trend. */
    examined,
    /** The rise of a stock in each window, if it drifts and is not a high-water mark. */
    riseOf: (stock: Stock): number | undefined => (isCreeping(stock) ? undefined : riseOf(stock)),
    /** The time after which all stocks, or those that count, have reached their usual levels. */
    transient: (counts = (_: Stock) => true): Duration =>
      step *
      Math.max(
        0,
        ...all().map((each) =>
          counts(each) && !isCreeping(each) && !onlyFills(each, scenario) ? settlingOf(each) : 0,
        ),
      ),
    /** Whether the runs show that no stock rises, whatever its limit, and that no change has raised one for good. */
    isStationary: (): boolean =>
      windows - first() >= BATCHES.few &&
      all().every((stock) =>
        calmFrom > warmUp
          ? returnsToUsual(stock, Math.floor(disturbedFrom(scenario) / step), calmFrom / step)
          : !risesAfter(Math.ceil(warmUp / step), stock) || isHighWaterMark(stock),
      ),
    /** Whether a resource is saturated while work waits in an unlimited queue. A slight overload then hides in the noise. */
    isSaturated: (): boolean =>
      all().some((stock) => stock.kind === 'use' && mean(examined(stock)) >= SATURATED * stock.limit) &&
      all().some((stock) => stock.kind === 'queue' && stock.limit === Infinity && mean(examined(stock)) > 0),
  };
}

/** The number of windows until all stocks have settled, judged from this many windows at the start of the runs. */
export const settlingWithin = (windows: number, stocks: readonly Stock[]): number =>
  Math.max(0, ...stocks.map((each) => settlingOf({ ...each, levels: each.levels.slice(0, windows) })));

/** Whether a stock has recovered from the disturbance between these windows, or is still on its way down. */
function returnsToUsual(stock: Stock, from: number, to: number): boolean {
  const { levels, grain } = stock;
  const signal = levelSignal(levels.slice(from), usualLevels(stock, from), grain);
  const late = levels.slice(Math.floor((to + levels.length) / 2)).map((level) => -level);
  return stepsToRecover([signal], Math.ceil(to) - from) < Infinity || driftOf(late, grain) !== undefined;
}

/** The number of windows until a stock has settled. MSER takes a quiet end for a late transient, unless a drift confirms it. */
function settlingOf({ kind, levels, grain }: Stock): number {
  // A cache may fill for hours. The stocks behind it show for how long that matters.
  if (kind === 'misses') return 0;
  const late = levels.slice(Math.ceil(BEGINNING * levels.length));
  const isMoving = [late, late.map((level) => -level)].some((each) => driftOf(each, grain) !== undefined);
  let cut = transientOf(levels, grain);
  while (!isMoving && 2 * cut > levels.length) cut = transientOf(levels.slice(0, cut), grain);
  return cut;
}

/** A high-water mark never falls, and rises more slowly than the square root of time. A stock that fills keeps its pace. */
function isHighWaterMark({ kind, levels, grain }: Stock): boolean {
  const at = (share: number) => levels[Math.ceil(share * levels.length) - 1]!;
  return (
    kind === 'use' &&
    levels.every((level, i) => level + grain >= (levels[i - 1] ?? 0)) &&
    Math.sqrt(BEGINNING) * (at(1) - at(BEGINNING)) < at(BEGINNING) - at(BEGINNING * BEGINNING)
  );
}

/**
 * A queue of closed-loop clients ends when all of them wait in it. A stock that has passed a limit is not bounded by it,
 * as when the limit applies to each key.
 */
function limitOf({ kind, limit, levels, grain }: Stock, { clients }: Scenario): number {
  if (kind !== 'queue') return levels.at(-1)! > limit + grain ? Infinity : limit;
  const population =
    sumOf(clients, ({ arrivals, count }) => (arrivals.kind === 'closed' ? count : Infinity)) || Infinity;
  return Math.min(...[limit, population].filter((each) => each + 1 > levels.at(-1)!));
}
