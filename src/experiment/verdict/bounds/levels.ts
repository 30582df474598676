/** The level of a bound is what averages over time: its value or, for a percentile, the share of the values beyond the bound. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import type { MeasureRecord } from '../../../analysis/run-record.js';
import type { Counts } from '../../../analysis/stats/share-interval.js';
import type { Bound } from '../../../scenario/expectations/bound.js';
import { type Expectation, isMetric } from '../../../scenario/expectations/index.js';
import { type Measured, metricsIn } from '../../../scenario/expectations/measured.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { RunSummary } from '../../run/summary.js';
import { countsAbove, exceedanceOf } from './pooled.js';

type Percentile = (Bound | Measured) & {
  readonly metric: { readonly kind: 'quantile'; readonly quantile: number };
};

export const isPercentile = (bound: Expectation): bound is Percentile =>
  isMetric(bound) && bound.metric.kind === 'quantile';

interface Runs {
  readonly scenario: Scenario;
  readonly evaluator: {
    readonly merged: Metrics;
    readonly runs: readonly { readonly measures: readonly MeasureRecord[] }[];
  };
}

const shareOf = ({ part, count }: Counts): number => (count > 0 ? part / count : 0);

const countsInMeasures = (bound: Measured, measures: readonly MeasureRecord[]): Counts =>
  countsAbove(bound, metricsIn(bound, measures));

/** The level in each run, or `NaN`. `index` is that of the bound among the evaluations. */
export function levelsOf(
  bound: Expectation,
  index: number,
  runs: readonly Pick<RunSummary, 'evaluations' | 'measures'>[],
  exceedances: ReadonlyMap<Bound, readonly Counts[]>,
): number[] {
  if (!isPercentile(bound)) return runs.map(({ evaluations }) => evaluations[index]!.value ?? Number.NaN);
  if (bound.kind === 'bound') return exceedances.get(bound)!.map(shareOf);
  return runs.map(({ measures }) => shareOf(countsInMeasures(bound, measures)));
}

/** The share of the values of a percentile that exceed `value` in all these runs. */
export function shareBeyond(percentile: Expectation, value: number, { scenario, evaluator }: Runs): number {
  const bound = { ...(percentile as Percentile), bound: value };
  return shareOf(
    bound.kind === 'bound'
      ? exceedanceOf(bound, evaluator.merged, scenario)
      : countsInMeasures(
          bound,
          evaluator.runs.flatMap(({ measures }) => measures),
        ),
  );
}
