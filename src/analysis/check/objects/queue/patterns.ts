/**
 * Finds the violations of a queue with unique values. A history without such violations is linearizable. In an
 * unordered queue, overtaking is not a violation.
 *
 * The violations are VFresh, VRepet, VOrd and VWit from T. Henzinger, A. Sezgin and V. Vafeiadis, "Aspect-Oriented
 * Linearizability Proofs" (CONCUR 2013). They are detected as in A. Bouajjani, M. Emmi, C. Enea and J. Hamza, "On
 * Reducing Linearizability to State Reachability" (ICALP 2015). The check takes O(n log n) time.
 */
import { greatest, joined, type Span } from '../../../../kernel/collect.js';
import { invariant } from '../../../../kernel/invariant.js';
import type { Operation } from '../../../history/history.js';
import type { Item, Pairing } from './pairing.js';

export type Violation =
  /** When this `dequeue` completed, all enqueues of its value that had begun were already paired. */
  | { readonly kind: 'too often'; readonly dequeue: Operation }
  /** `first` was enqueued before `second`, but was still in the queue after `second` had been dequeued. */
  | { readonly kind: 'overtaken'; readonly first: Item; readonly second: Item }
  /** At every moment of the `dequeue`, at least one of these values was in the queue. */
  | { readonly kind: 'never empty'; readonly dequeue: Operation; readonly held: readonly Item[] };

export type Pattern = (pairing: Pairing) => Violation | undefined;

export const FIFO: readonly Pattern[] = [tooOften, overtaken, neverEmpty];
export const UNORDERED: readonly Pattern[] = [tooOften, neverEmpty];

/**
 * Finds the first dequeue that removed a value more often than it was added. This test also works for duplicate values
 * and for stacks.
 */
export function tooOften({ items, strays }: Pairing) {
  const early = items.filter(({ enqueueStart, dequeueEnd }) => dequeueEnd < enqueueStart);
  const dequeue = greatest([...strays, ...early.map((item) => item.dequeue!)], ({ end }) => -end);
  return dequeue && ({ kind: 'too often', dequeue } as const);
}

export function overtaken({ items }: Pairing): Violation | undefined {
  const byStart = [...items].sort((a, b) => a.enqueueStart - b.enqueueStart);
  let before = 0;
  let latest = -Infinity;
  for (const second of byStart) {
    for (; isBefore(items[before], second); before++) {
      latest = Math.max(latest, items[before]!.dequeueStart);
    }
    if (second.dequeueEnd >= latest) continue;
    const first = items.find((item) => second.dequeueEnd < item.dequeueStart);
    invariant(first !== undefined && isBefore(first, second), 'the overtaken value was enqueued first');
    return { kind: 'overtaken', first, second };
  }
  return undefined;
}

const isBefore = (first: Item | undefined, second: Item) =>
  first !== undefined && first.enqueueEnd < second.enqueueStart;

function neverEmpty({ items, empties }: Pairing): Violation | undefined {
  const spans = occupiedSpans(items);
  let at = 0;
  for (const dequeue of empties) {
    while (at < spans.length && spans[at]!.to <= dequeue.start) at++;
    const span = spans[at];
    if (span === undefined || span.from >= dequeue.start || span.to <= dequeue.end) continue;
    return { kind: 'never empty', dequeue, held: coverOf(dequeue, items) };
  }
  return undefined;
}

/**
 * Finds the open intervals in which the queue certainly contains a value. Items must be sorted by the completion of
 * their enqueues.
 */
export function occupiedSpans(items: readonly Item[]): readonly Span[] {
  const spans = items.map(({ enqueueEnd, dequeueStart }): Span => ({ from: enqueueEnd, to: dequeueStart }));
  return joined(
    spans.filter(({ from, to }) => to > from),
    (to, from) => from < to,
  );
}

/** Finds the fewest values that together keep the queue non-empty throughout a `dequeue`. */
function coverOf({ start, end }: Operation, items: readonly Item[]): readonly Item[] {
  const held: Item[] = [];
  let until = start;
  for (let at = 0; held.length === 0 || until <= end;) {
    let best: Item | undefined;
    for (; at < items.length && items[at]!.enqueueEnd < until; at++) {
      const item = items[at]!;
      const reached = best?.dequeueStart ?? until;
      // Once a value covers the end of the `dequeue`, a longer span adds nothing, so the first such value is used.
      if (item.dequeueStart > reached && (best === undefined || reached <= end)) best = item;
    }
    invariant(best !== undefined, 'overlapping spans cover the whole dequeue');
    held.push(best);
    until = best.dequeueStart;
  }
  return held;
}
