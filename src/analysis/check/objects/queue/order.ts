/**
 * Constructs a valid order of a queue's operations, which exists unless patterns.ts finds a violation.
 *
 * Each `dequeue` that found nothing is placed at a moment at which the queue can be empty. Values that were certainly
 * enqueued before that moment are enqueued and dequeued before it, all others after it. For an unordered queue this is
 * sufficient.
 *
 * A FIFO queue also needs an order of the values between two such moments. Value `a` must precede value `b` if the
 * enqueue of `a` ended before the enqueue of `b` began, and likewise for their dequeues. Real time is an interval order,
 * so any cycle in these constraints contains a cycle of two values. Such a cycle is an overtaking, which `patterns.ts`
 * has ruled out. The values can therefore be sorted, and each operation is then placed as early as possible.
 */
import { ascending } from '../../../../kernel/collect.js';
import { invariant } from '../../../../kernel/invariant.js';
import type { Operation } from '../../../history/history.js';
import type { Item, Pairing } from './pairing.js';
import { occupiedSpans } from './patterns.js';

/** An operation with the position at which it takes effect. */
export interface Placed {
  readonly at: number;
  readonly kind: 'enqueue' | 'dequeue' | 'empty';
  /** Index of the section. The moments at which a dequeue finds the queue empty divide the history into sections. */
  readonly section: number;
  readonly item: Item | undefined;
  /** The operation, or `undefined` if the value was in the queue initially. */
  readonly operation: Operation | undefined;
}

const RANK = { enqueue: 0, dequeue: 1, empty: 2 };

/**
 * Orders all completed operations, and the incomplete operations whose effect was observed. The history must be valid.
 */
export function orderValues({ items, empties }: Pairing, isFifo: boolean): readonly Placed[] {
  const placed = placeEmpties(items, empties);
  const moments: number[] = [];
  for (const { at, section } of placed) moments[section] = at;
  const sections = sectionsOf(items, moments);
  let enqueued = -Infinity;
  let dequeued = -Infinity;
  for (const index of isFifo ? sortValues(items, sections, moments.length) : items.keys()) {
    const item = items[index]!;
    const section = sections[index]!;
    if (!isFifo) enqueued = dequeued = -Infinity;
    enqueued = Math.max(enqueued, item.enqueueStart, moments[section - 1] ?? -Infinity);
    dequeued = Math.max(dequeued, enqueued, item.dequeueStart);
    // The dequeued value is unknown. Placing the dequeue as late as possible keeps the number of possible states small.
    if (!isFifo && item.dequeue?.outcome === 'info') dequeued = moments[section] ?? Infinity;
    invariant(
      enqueued <= item.enqueueEnd && dequeued <= item.dequeueEnd,
      'each operation takes effect between its invocation and its completion',
    );
    placed.push({ at: enqueued, kind: 'enqueue', section, item, operation: item.enqueue });
    if (dequeued === Infinity) continue;
    placed.push({ at: dequeued, kind: 'dequeue', section, item, operation: item.dequeue });
  }
  // A stable sort keeps the order of operations at the same position.
  return placed.sort((a, b) => a.at - b.at || a.section - b.section || RANK[a.kind] - RANK[b.kind]);
}

/** Places each dequeue that found the queue empty at the earliest possible moment, and returns them in order. */
function placeEmpties(items: readonly Item[], empties: readonly Operation[]): Placed[] {
  const spans = occupiedSpans(items);
  let next = 0;
  const moments = empties.map((operation) => {
    while (next < spans.length && spans[next]!.to <= operation.start) next++;
    const span = spans[next];
    const at = span === undefined || span.from >= operation.start ? operation.start : span.to;
    invariant(at <= operation.end, 'the queue is empty at some moment of a dequeue that returns nothing');
    return { at, operation };
  });
  moments.sort((a, b) => a.at - b.at);
  let section = -1;
  let last = -Infinity;
  return moments.map(({ at, operation }) => {
    if (at > last) section++;
    last = at;
    return { at, kind: 'empty', section, item: undefined, operation };
  });
}

/** For each value, finds its section: the first of the empty-queue `moments` by which it must have been dequeued. */
function sectionsOf(items: readonly Item[], moments: readonly number[]): readonly number[] {
  let section = 0;
  return items.map(({ enqueueEnd }) => {
    while ((moments[section] ?? Infinity) <= enqueueEnd) section++;
    return section;
  });
}

/** Indices of the values in an order that respects real time. */
function sortValues(items: readonly Item[], sections: readonly number[], moments: number): readonly number[] {
  /** For each section, the values whose predecessors have all been placed. */
  const ready: number[][] = Array.from({ length: moments + 1 }, () => []);
  const waitsFor = new Uint8Array(items.length).fill(2);
  const isPlaced = new Uint8Array(items.length);
  const release = (index: number) => {
    waitsFor[index] = waitsFor[index]! - 1;
    if (waitsFor[index] === 0) (ready[sections[index]!] as number[]).push(index);
  };
  const gates = [
    createGate(
      items,
      isPlaced,
      release,
      ({ enqueueStart }) => enqueueStart,
      ({ enqueueEnd }) => enqueueEnd,
    ),
    createGate(
      items,
      isPlaced,
      release,
      ({ dequeueStart }) => dequeueStart,
      ({ dequeueEnd }) => dequeueEnd,
    ),
  ];
  const sortedIndices: number[] = [];
  for (let section = 0; sortedIndices.length < items.length;) {
    for (const gate of gates) gate();
    while (ready[section]?.length === 0) section++;
    const index = ready[section]?.pop();
    invariant(index !== undefined, 'one of the values must be free to go next');
    isPlaced[index] = 1;
    sortedIndices.push(index);
  }
  return sortedIndices;
}

/** Creates a function that releases each value whose interval starts before any unplaced value's interval ends. */
function createGate(
  items: readonly Item[],
  isPlaced: Uint8Array,
  release: (index: number) => void,
  start: (item: Item) => number,
  end: (item: Item) => number,
): () => void {
  const sorted = (key: (item: Item) => number) => {
    const keys = Float64Array.from(items, key);
    return Array.from(items.keys()).sort((a, b) => ascending(keys[a]!, keys[b]!));
  };
  const byStart = sorted(start);
  const byEnd = sorted(end);
  let started = 0;
  let ended = 0;
  return () => {
    while (isPlaced[byEnd[ended]!] === 1) ended++;
    const first = end(items[byEnd[ended]!]!);
    while (started < byStart.length && start(items[byStart[started]!]!) <= first) {
      release(byStart[started++]!);
    }
  };
}
