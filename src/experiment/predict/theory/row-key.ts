/** Keys of result rows, to match predictions with measured values. */

import type { Prediction } from '../../../analysis/stats/theory/prediction.js';

export interface RowName {
  readonly metric: string;
  readonly of: string;
  readonly operation: string;
  readonly quantile?: number;
}

export const rowKey = ({ metric, of, operation, quantile }: RowName): string =>
  JSON.stringify([metric, of, operation, quantile ?? null]);

/** Names in results that differ from those in theory. */
const NAMES: Readonly<Record<string, string>> = { 'loss probability': 'dropped', abandonment: 'dropped' };
const OF_CLASSES: readonly string[] = ['wait', 'sojourn'];

/**
 * Finds the result row that a prediction belongs to, if any. For a single station (`of` is given), `prediction.of`
 * names a class of customers. For a network of queues (`of` is `undefined`), it names the station.
 */
export function rowOf(of: string | undefined, prediction: Prediction): RowName | undefined {
  const { metric, quantile } = prediction;
  const name = NAMES[metric] ?? metric;
  const part = quantile === undefined ? {} : { quantile };
  if (of === undefined)
    return prediction.of === undefined
      ? undefined
      : { metric: name, of: prediction.of, operation: 'all', ...part };
  if (prediction.of === undefined) return { metric: name, of, operation: 'all', ...part };
  return OF_CLASSES.includes(name) ? { metric: name, of, operation: prediction.of, ...part } : undefined;
}
