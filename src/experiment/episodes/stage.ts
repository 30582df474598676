/** What a stretch of a run shows about the indicators, and whether the system has settled in it. */

import { countAbove } from '../../analysis/metrics/histogram.js';
import { histogramOf } from '../../analysis/record/durations.js';
import type { Period } from '../../analysis/record/grid.js';
import { cellAt } from '../../analysis/record/grid.js';
import { populationsOf } from '../../analysis/record/series.js';
import type { Stock } from '../../analysis/record/stocks.js';
import { stocksOf } from '../../analysis/record/stocks.js';
import type { TimeSeries } from '../../analysis/record/time-series.js';
import { driftOf, isDraining, isOverload, transientOf } from '../../analysis/stats/drift.js';
import { mean } from '../../analysis/stats/interval.js';
import type { Counts } from '../../analysis/stats/share-interval.js';
import { totalOf } from '../../analysis/stats/share-interval.js';
import { cached } from '../../kernel/cached.js';
import { sumOf } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import type { Indicator } from '../../scenario/recurring.js';

/** The operations that were due in a period, and those of them that failed or were late. */
export function badIn(record: TimeSeries, { of, operation, lateAfter }: Indicator, period: Period): Counts {
  const name = operation === undefined ? of : `${of}.${operation}`;
  const cells =
    populationsIn(record)
      .find((each) => each.of === name)
      ?.cellsIn(period) ?? [];
  return {
    count: sumOf(cells, ({ due }) => due),
    part:
      sumOf(cells, ({ failed }) => failed) +
      (lateAfter === undefined
        ? sumOf(cells, ({ unfinished }) => unfinished)
        : countAbove(histogramOf(cells), lateAfter)),
  };
}

const populationsIn = cached((record: TimeSeries) => populationsOf(record));

export const shareOfCounts = ({ part, count }: Counts): number => (count > 0 ? part / count : 0);

export const periodsBetween = (borders: readonly Instant[]): Period[] =>
  borders.slice(1).map((to, i) => ({ from: borders[i]!, to }));

export interface Stage {
  /** The share of bad operations, for each indicator. */
  readonly levels: readonly number[];
  /** For each indicator, whether that is clearly more than without a failure. */
  readonly raised: readonly boolean[];
  /** Whether any indicator has more than that, if only by one operation. Even that counts if it is extrapolated. */
  readonly hasExcess: boolean;
  /** Whether the errors or the latencies of clients are still changing. */
  readonly isChanging: boolean;
  /** When the first stock reaches its limit at its present pace, or `Infinity`. */
  readonly fullAt: Instant;
  readonly isGrowing: boolean;
  readonly isDraining: boolean;
}

/** Bad operations are raised above this multiple of their usual number, plus a few. */
const RAISED = { factor: 2, count: 3 };

/**
 * @param borders of equal steps
 * @param usual the levels without a failure
 */
export function stageOf(
  record: TimeSeries,
  borders: readonly Instant[],
  indicators: readonly Indicator[],
  usual: readonly number[],
): Stage {
  const steps = indicators.map((each) =>
    periodsBetween(borders).map((period) => badIn(record, each, period)),
  );
  const totals = steps.map(totalOf);
  const raised = totals.map(({ part, count }, i) => part > RAISED.factor * usual[i]! * count + RAISED.count);
  const stocks = stocksOf(
    record,
    borders.map((at) => cellAt(record.grid, at)),
  );
  const queues = stocks.filter(({ kind }) => kind === 'queue');
  const stepsToLimit = ({ levels, grain, limit }: Stock) =>
    limit > levels.at(-1)! ? (limit - levels.at(-1)!) / (driftOf(levels, grain) ?? 0) : Infinity;
  return {
    levels: totals.map(shareOfCounts),
    raised,
    hasExcess: totals.some(({ part, count }, i) => part > RAISED.factor * usual[i]! * count),
    isChanging:
      steps.some((each, i) => raised[i] && moves(each.filter(({ count }) => count > 0).map(shareOfCounts))) ||
      stocks.some(({ kind, levels }) => kind === 'latency' && moves(levels)),
    fullAt: borders.at(-1)! + (borders[1]! - borders[0]!) * Math.min(...stocks.map(stepsToLimit)),
    isGrowing: queues.some(({ levels }) => isOverload(levels)),
    isDraining: queues.some(({ levels }) => isDraining(levels)),
  };
}

/** A level that changes by less than this share within a stage has settled. */
const CHANGE_MIN = 0.2;

function moves(levels: readonly number[]): boolean {
  const grain = CHANGE_MIN * mean(levels);
  return (
    driftOf(levels, grain) !== undefined ||
    [levels, levels.toReversed()].some((each) => transientOf(each, grain) > 0)
  );
}
