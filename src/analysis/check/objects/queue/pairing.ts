/**
 * Pairs the enqueue of each value with its dequeue.
 *
 * This module also decides which incomplete operations took effect, so that other modules see only values with known
 * time spans. The following rules never change the verdict:
 *
 * - If the value of an incomplete `enqueue` was dequeued, the enqueue took effect before that dequeue ended. Otherwise
 *   the enqueue is dropped, because a valid order stays valid without it.
 * - A value without a known dequeue either stays in the queue or was removed by an incomplete `dequeue`. The k-th
 *   incomplete `dequeue` (by invocation) is assigned the k-th such value (by completion of its enqueue). This
 *   assignment is optimal, because values that were enqueued earlier must also be removed earlier.
 * - If a value occurs several times, its k-th `enqueue` (by invocation) is paired with its k-th `dequeue` (by
 *   completion). The value was dequeued too often if and only if one of these pairs is impossible.
 */
import { pushTo } from '../../../../kernel/collect.js';
import type { Json, Operation } from '../../../history/history.js';
import { jsonKey } from '../value.js';

/** A value, with the spans within which it was enqueued and dequeued. */
export interface Item {
  readonly value: Json;
  /** The value's enqueue, or `undefined` if the value was in the queue initially. */
  readonly enqueue: Operation | undefined;
  /** The `dequeue` that returned the value, or the incomplete one that is assumed to have taken it. */
  readonly dequeue: Operation | undefined;
  readonly enqueueStart: number;
  readonly enqueueEnd: number;
  /** The start of the dequeue, or `Infinity` if the value stays in the queue. */
  readonly dequeueStart: number;
  readonly dequeueEnd: number;
}

export interface Pairing {
  /** The values, sorted by the completion of their enqueues. */
  readonly items: readonly Item[];
  /** The items without a known dequeue, in the same order as `items`. */
  readonly unclaimed: readonly Item[];
  /** Incomplete dequeues, sorted by invocation. */
  readonly unfinished: readonly Operation[];
  /** Dequeues that found the queue empty, sorted by invocation. */
  readonly empties: readonly Operation[];
  /** Dequeues without a matching enqueue. */
  readonly strays: readonly Operation[];
  /** Whether the pairs are unambiguous: no dequeued value was enqueued twice. */
  readonly clear: boolean;
  readonly initial: readonly Json[];
}

/** How a value entered the queue, at position `at`. For initial values, `enqueue` is `undefined`. */
interface Source {
  readonly value: Json;
  readonly enqueue: Operation | undefined;
  readonly at: number;
}

export const isPutting = ({ f }: Pick<Operation, 'f'>) => f === 'enqueue' || f === 'push';
export const isTaking = ({ f, outcome, output }: Operation) =>
  (f === 'dequeue' || f === 'pop') && outcome === 'ok' && output !== null;

/** Pairs operations of a queue or a stack, which must be sorted by invocation. */
export function pairValues(operations: readonly Operation[], initial: readonly Json[]): Pairing {
  const taken = new Map<string | number, Operation[]>();
  for (const one of operations) if (isTaking(one)) pushTo(taken, jsonKey(one.output), one);
  for (const takes of taken.values()) if (takes.length > 1) takes.sort((a, b) => a.end - b.end);
  const dequeues = operations.filter(({ f }) => f === 'dequeue');
  const unfinished = dequeues.filter(({ outcome }) => outcome !== 'ok');
  const empties = dequeues.filter(({ outcome, output }) => outcome === 'ok' && output === null);
  const items: Item[] = [];
  const kept: Source[] = [];
  const found = new Map<string | number, number>();
  let clear = true;
  for (const source of sourcesOf(operations, initial)) {
    const key = jsonKey(source.value);
    const takes = taken.get(key);
    const before = found.get(key) ?? 0;
    if (takes !== undefined) found.set(key, before + 1);
    if (before > 0) clear = false;
    const take = takes?.[before];
    if (take !== undefined) items.push(itemOf(source, take));
    else if (source.enqueue?.outcome !== 'info') kept.push(source);
  }
  const strays = [...taken].flatMap(([key, takes]) => takes.slice(found.get(key) ?? 0));
  const unclaimed = kept
    .sort((a, b) => endOf(a) - endOf(b))
    .map((source, rank) => itemOf(source, unfinished[rank]));
  for (const item of unclaimed) items.push(item);
  items.sort((a, b) => a.enqueueEnd - b.enqueueEnd);
  return { items, unclaimed, unfinished, empties, strays, clear, initial };
}

/** Initial values count as enqueued one by one before everything else. */
function* sourcesOf(operations: readonly Operation[], initial: readonly Json[]): Generator<Source> {
  const first = operations[0]?.start ?? 0;
  for (const [index, value] of initial.entries()) {
    yield { value, enqueue: undefined, at: first + index - initial.length };
  }
  for (const enqueue of operations) {
    if (isPutting(enqueue)) yield { value: enqueue.input, enqueue, at: enqueue.start };
  }
}

const endOf = ({ enqueue, at }: Source) => enqueue?.end ?? at;

function itemOf(source: Source, dequeue: Operation | undefined): Item {
  const dequeueEnd = dequeue?.end ?? Infinity;
  return {
    value: source.value,
    enqueue: source.enqueue,
    dequeue,
    enqueueStart: source.at,
    enqueueEnd: Math.min(endOf(source), dequeueEnd),
    dequeueStart: Math.max(source.at, dequeue?.start ?? Infinity),
    dequeueEnd,
  };
}
