/** The fields that rows, expectations, comparisons and sizing results use to describe a statistic. */
import { mark, number, oneOf, text } from './definition.js';

/** Fields that qualify a value or explain why it is missing. Rows, comparisons and sizing results share them. */
export const circumstances = {
  missing: oneOf(
    'The reason why the value is missing. "too few" means that there are not enough operations. "too short" means that the runs are too short to reach a steady state. "growing" means that the metric keeps rising because a backlog grows. "no mean" means that the distribution is too heavy-tailed to have a mean. "timeout" and "failed" mean that the percentile falls on an operation that timed out or failed. "not finished" means that it falls on work that never finished, such as an expired message.',
    ['too few', 'too short', 'growing', 'no mean', 'timeout', 'failed', 'not finished'],
  ).exactOptional(),
  at_least_ms: number(
    'Lower bound of a percentile that falls on a failed or timed-out operation.',
  ).exactOptional(),
  succeeded: number(
    'Share of operations that succeeded. Present for a mean or maximum if some operations failed, because these statistics cover only successful operations.',
  ).exactOptional(),
  isLowerBound: mark(
    'Present if a run ended while its worst case was still growing, so the true value is higher.',
  ),
};

/** Columns that identify a statistic. */
export const statistic = {
  metric: text('The name of the metric.'),
  of: text('The client group, node group or node that was measured.'),
  operation: text('The name of an operation, or all.'),
  quantile: number('The quantile level. Present only if the statistic is a quantile.')
    .min(0)
    .max(1)
    .exactOptional(),
};
