/**
 * Summarises elements that have the same problem: how many there are, what they have in common, and the first example.
 */
import { formatCount } from '../../format.js';
import type { Operation } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { describeCommonCause } from '../shared.js';
import type { CountingOptions } from './checker.js';

interface Explaining<T> {
  /** The problem, such as `acknowledged and lost`. */
  readonly fate: string;
  /** The operation that acknowledged the item. */
  promised(item: T): Operation;
  explain(item: T): Explanation;
}

export function explainGroup<T>(
  items: readonly T[],
  { fate, promised, explain }: Explaining<T>,
  { faults = [] }: CountingOptions,
): readonly Explanation[] {
  const [one, other] = items;
  if (one === undefined) return [];
  if (other === undefined) return [explain(one)];
  const first = items.reduce((a, b) => (promised(b).end < promised(a).end ? b : a));
  const { explanation, window } = explain(first);
  const shared = describeCommonCause(items.map(promised), faults);
  return [
    {
      explanation: `${formatCount(items.length, 'element')} ${fate}, ${shared}. The first: ${explanation}`,
      window,
    },
  ];
}
