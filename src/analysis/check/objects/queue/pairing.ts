/**
 * Pairs the enqueue of each value with its dequeue.
 *
 * Decides which incomplete operations took effect, so that other modules see only values with known spans. This never
 * changes the verdict:
 *
 * - An incomplete `enqueue` whose value was dequeued took effect before that dequeue ended, so its span ends there. One
 *   whose value has no known dequeue is dropped: any valid order stays valid without it (and without the incomplete
 *   `dequeue` that took the value, if any).
 * - A value without a known dequeue may have been taken by an incomplete one at any time after its invocation;
 *   otherwise it stays, which is equivalent to being taken after the end of the history. The k-th incomplete `dequeue`,
 *   by invocation, takes the k-th of these values, by completion of its enqueue. No other assignment is better: whenever
 *   one of the values must be gone by some time, so must all that were enqueued earlier, so only the number of incomplete
 *   dequeues invoked by that time matters.
 * - For equal values, the k-th `enqueue` by invocation is paired with the k-th `dequeue` by completion: a value was
 *   dequeued too often if and only if one of these pairs is impossible.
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
  readonly untold: readonly Item[];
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

/** The enqueue of a value. It has no operation if the value was already in the queue before position `at`. */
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
  const untold = kept
    .sort((a, b) => endOf(a) - endOf(b))
    .map((source, rank) => itemOf(source, unfinished[rank]));
  for (const item of untold) items.push(item);
  items.sort((a, b) => a.enqueueEnd - b.enqueueEnd);
  return { items, untold, unfinished, empties, strays, clear, initial };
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
