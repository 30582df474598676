/** Compares what the clients of a cell and of the whole system have seen. */

import { formatQuantile } from '../../../analysis/format.js';
import { finiteQuantileOf } from '../../../analysis/metrics/histogram.js';
import { type OperationStats, requestsOf, statsOf, succeededOf } from '../../../analysis/metrics/metrics.js';
import { allowedBy } from '../../../scenario/expectations/worst-key.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { CellError } from '../../run/run-plan.js';
import { limitsMisses } from '../../run/simulate/hopeless-runs.js';
import { CELL } from '../constants.js';
import type { Trial } from '../trials.js';

/** A statistic of a client group in the whole system, compared with the cell. */
export interface Difference {
  readonly name: string;
  readonly kind: 'latency' | 'failures';
  /** For a latency, a share of the cell's value. It is positive if the whole system is worse. */
  readonly amount: number;
  readonly isLarge: boolean;
}

const QUANTILES = [0.5, 0.99];

export const differencesIn = (cell: Trial, whole: Trial): readonly Difference[] =>
  cell.scenario.clients.flatMap(({ name }) => {
    const statsIn = ({ evaluator }: Trial) => statsOf(evaluator.merged, name, undefined, 'always');
    const ofCell = statsIn(cell);
    const ofWhole = statsIn(whole);
    if (requestsOf(ofCell) * requestsOf(ofWhole) === 0) return [];
    return [
      failureDifference(name, ofCell, ofWhole, missesAllowedIn(cell.scenario)),
      ...QUANTILES.flatMap((quantile) => latencyDifference(name, quantile, ofCell, ofWhole) ?? []),
    ];
  });

/** The standard error of the difference between two shares. */
const errorOf = (share: number, a: number, b: number): number =>
  Math.sqrt(share * (1 - share) * (1 / a + 1 / b));

/** The share of bad operations that the strictest bound allows, or 0 if no bound says so. */
function missesAllowedIn({ expect }: Scenario): number {
  const shares = expect.flatMap((each) =>
    each.kind === 'bound' && limitsMisses(each) ? allowedBy(each) : [],
  );
  return shares.length > 0 ? Math.min(...shares) : 0;
}

/** @param negligible failures below this share need agree only as closely as that share would */
function failureDifference(
  name: string,
  cell: OperationStats,
  whole: OperationStats,
  negligible: number,
): Difference {
  const shareOf = (stats: OperationStats) => 1 - succeededOf(stats) / requestsOf(stats);
  const amount = shareOf(whole) - shareOf(cell);
  const larger = Math.max(shareOf(whole), shareOf(cell));
  const allowed =
    CELL.tolerance.failures * Math.max(larger, negligible) +
    CELL.errors * errorOf(larger, requestsOf(cell), requestsOf(whole));
  return {
    name: `share of failures of ${name}`,
    kind: 'failures',
    amount,
    isLarge: Math.abs(amount) > allowed,
  };
}

/** Sampling error is allowed for in the rank, because a percentile may lie between two modes. */
function latencyDifference(
  name: string,
  quantile: number,
  cell: OperationStats,
  whole: OperationStats,
): Difference | undefined {
  const error = CELL.errors * errorOf(quantile, succeededOf(cell), succeededOf(whole));
  const [low, middle, high] = [-error, 0, error].map((by) =>
    quantile + error < 1 ? finiteQuantileOf(cell.latency, quantile + by) : undefined,
  );
  const own = finiteQuantileOf(whole.latency, quantile);
  if (!own || !low || !middle) return undefined;
  const isLarge =
    own < low / (1 + CELL.tolerance.latency) || own > (high ?? Infinity) * (1 + CELL.tolerance.latency);
  return {
    name: `${formatQuantile(quantile)} of ${name}`,
    kind: 'latency',
    amount: own / middle - 1,
    isLarge,
  };
}

export function shiftsIn(cell: Trial, whole: Trial): CellError['shifts'] {
  const ofWhole = whole.evaluator.expectations();
  return cell.evaluator.expectations().flatMap(({ metric }, i) => {
    const other = ofWhole[i]!.metric?.value;
    if (metric?.value == null || other == null || other === metric.value) return [];
    return { metric: metric.name, from: metric.value, to: other };
  });
}
