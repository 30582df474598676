/** A common interface for all expectations that put a bound on a number, whichever keyword defines them. */

import { type Expectation, isMetric, keywordAndDataOf } from './index.js';
import { type BoundedMetric, withoutBound } from './keyword.js';
import { unitOf } from './units.js';

/** The metric that an expectation bounds; `undefined` if the expectation has no numeric value. */
export function boundedBy(expectation: Expectation): BoundedMetric | undefined {
  if (expectation.kind !== 'bound' && expectation.kind !== 'measured') {
    const [keyword, spec] = keywordAndDataOf(expectation)!;
    return keyword.metric?.(spec);
  }
  const { text, comparison, bound, metric } = expectation;
  const common = { name: withoutBound(text), comparison, bound, isMaximum: metric.kind === 'max' };
  const chart = expectation.kind === 'measured' ? expectation.chart : undefined;
  return {
    ...common,
    unit: expectation.kind === 'measured' ? expectation.unit : unitOf(expectation),
    ...(chart !== undefined && { chart }),
  };
}

export const isBounded = (expectation: Expectation): boolean => boundedBy(expectation) !== undefined;

export const isLowerBetter = ({ comparison }: BoundedMetric): boolean => comparison.startsWith('<');

/** Whether an expectation is about correctness, not performance. */
export const isCorrectness = (expectation: Expectation): boolean =>
  !isMetric(expectation) && keywordAndDataOf(expectation)![0].isPerformance !== true;

/** Whether an expectation bounds a metric that varies by chance, so that only a confidence interval can decide it. */
export const isStatistical = (expectation: Expectation): boolean =>
  isBounded(expectation) && !isCorrectness(expectation);

/** Whether an expectation forbids better performance, as a minimum latency or a maximum availability does. */
export function limitsImprovement(expectation: Expectation): boolean {
  if (expectation.kind === 'cost') return expectation.comparison.startsWith('>');
  if (expectation.kind !== 'bound') return false;
  const { metric, comparison } = expectation;
  if (metric.kind === 'throughput' || metric.kind === 'utilisation') return false;
  return (metric.kind === 'availability') === comparison.startsWith('<');
}
