/**
 * Checks a queue without a search, if each `dequeue` can be paired with its `enqueue`.
 *
 * `pairing.ts` pairs the operations, and `patterns.ts` searches the pairs for violations. `explain.ts` explains a
 * violation. If there is none, `order.ts` constructs a valid order.
 */
import type { Json, Operation } from '../../../history/history.js';
import type { Decision, Illegal, LegalEnd } from '../specification.js';
import { explainTooOften, explainViolation } from './explain.js';
import { orderValues, type Placed } from './order.js';
import { type Item, type Pairing, pairValues } from './pairing.js';
import { overtaken, type Pattern, tooOften } from './patterns.js';

/**
 * Checks operations, which must be sorted by invocation. Returns `undefined` if a search is necessary.
 *
 * @param patterns the violations to search for: `FIFO` or `UNORDERED`
 * @param stateOf builds the queue's state from its values, oldest first
 */
export function decideQueue<S>(
  operations: readonly Operation[],
  initial: readonly Json[],
  patterns: readonly Pattern[],
  stateOf: (values: readonly Json[]) => S,
): Decision<S> | undefined {
  const pairing = pairValues(operations, initial);
  const isFifo = patterns.includes(overtaken);
  // Duplicate values make the pairing ambiguous, which matters only for FIFO order and for dequeues that found nothing.
  if (!pairing.clear && (isFifo || pairing.empties.length > 0)) return refute(pairing);
  for (const pattern of patterns) {
    const violation = pattern(pairing);
    if (violation === undefined) continue;
    return {
      kind: 'illegal',
      explain: (history, stuckAt) => explainViolation(violation, pairing, history, stuckAt),
    };
  }
  return { kind: 'legal', order: (last) => endOfOrder(pairing, isFifo, stateOf, last) };
}

/**
 * Finds values that were dequeued more often than they were enqueued, which is illegal for any queue or stack. Other
 * violations need a search.
 */
export function refute(pairing: Pairing): Illegal<never> | undefined {
  const violation = tooOften(pairing);
  if (violation === undefined) return undefined;
  const { dequeue } = violation;
  return {
    kind: 'illegal',
    latest: dequeue,
    explain: (history) => explainTooOften(dequeue, pairing, history),
  };
}

function endOfOrder<S>(
  pairing: Pairing,
  isFifo: boolean,
  stateOf: (values: readonly Json[]) => S,
  last: number,
): LegalEnd<S> {
  const order = orderValues(pairing, isFifo);
  const fromStart = order.findIndex(({ operation }) => operation !== undefined);
  const begin = Math.max(fromStart === -1 ? order.length : fromStart, order.length - last);
  const inside = new Set<Item>();
  const stateAfter = (steps: readonly Placed[]) => {
    for (const { kind, item } of steps) {
      if (kind === 'enqueue') inside.add(item!);
      if (kind === 'dequeue') inside.delete(item!);
    }
    return stateOf([...inside].map(({ value }) => value));
  };
  return {
    since: order[begin]?.at ?? 0,
    from: stateAfter(order.slice(0, begin)),
    operations: order.slice(begin).flatMap(({ operation }) => operation ?? []),
    state: stateAfter(order.slice(begin)),
  };
}
