/** A common interface for all expectations that put a bound on a number, whichever keyword defines them. */

import type { Evaluation } from '../../analysis/check/evaluation.js';
import { sumOf } from '../../kernel/collect.js';
import type { Bound } from './bound.js';
import { type Expectation, isMetric, keywordAndDataOf } from './index.js';
import { type BoundedMetric, withoutBound } from './keyword.js';
import { metricKeyword } from './metrics.js';
import { unitOf } from './units.js';

/** The metric that an expectation bounds; `undefined` if the expectation has no numeric value. */
export function boundedBy(expectation: Expectation): BoundedMetric | undefined {
  if (expectation.kind !== 'bound' && expectation.kind !== 'measured') {
    const [keyword, spec] = keywordAndDataOf(expectation)!;
    return keyword.metric?.(spec);
  }
  const { text, comparison, bound, metric } = expectation;
  const common = { name: withoutBound(text), comparison, bound, isMaximum: metric.kind === 'max' };
  const chart = expectation.kind === 'measured' ? expectation.chart : chartOf(expectation);
  return {
    ...common,
    unit: expectation.kind === 'measured' ? expectation.unit : unitOf(expectation),
    ...(chart !== undefined && { chart }),
  };
}

export const isBounded = (expectation: Expectation): boolean => boundedBy(expectation) !== undefined;

export const isLowerBetter = ({ comparison }: BoundedMetric): boolean => comparison.startsWith('<');

/** The value of an expectation's metric over all runs; `undefined` if no run has one. */
export function valueOverRuns(metric: BoundedMetric, evaluations: readonly Evaluation[]): number | undefined {
  const known = evaluations.filter(({ value }) => value !== undefined);
  if (known.length === 0) return undefined;
  const worse = isLowerBetter(metric) ? Math.max : Math.min;
  if (metric.isMaximum) return known.map(({ value }) => value!).reduce((a, b) => worse(a, b));
  const weightOf = ({ checked }: Evaluation) => Math.max(1, checked);
  return sumOf(known, (each) => weightOf(each) * each.value!) / sumOf(known, weightOf);
}

function chartOf({ metric, station }: Bound): string | undefined {
  if (station !== undefined)
    return metric.kind === 'utilisation' || metric.kind === 'queue' ? 'stations-over-time' : undefined;
  if (metricKeyword(metric).unit === 'duration') return 'latency-over-time';
  return ['availability', 'errors', 'throughput'].includes(metric.kind) ? 'throughput' : undefined;
}

/** Whether an expectation is about correctness, not performance. */
export const isCorrectness = (expectation: Expectation): boolean =>
  !isMetric(expectation) && keywordAndDataOf(expectation)![0].isPerformance !== true;
