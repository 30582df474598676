/**
 * Represents the initial state of a store as synthetic writes that precede the history.
 *
 * If the initial state is unknown, it is inferred from values that were read before any write of them began. This
 * yields one value for each register, and the leading elements of each list.
 */
import type { Json, Operation } from '../../history/history.js';
import { isList, jsonKey } from '../objects/value.js';
import { seenBy, writtenBy } from '../sessions/history.js';

export function inferInitialWrites(model: string, operations: readonly Operation[]): readonly Operation[] {
  const isOfLists = model === 'list-append';
  return eachKey(operations, (own) => (isOfLists ? beginning(own) : firstValue(own)), isOfLists);
}

/** Like {@link inferInitialWrites}, for a known initial state that applies to every key. */
export function initialAppends(
  elements: readonly Json[],
  operations: readonly Operation[],
): readonly Operation[] {
  return eachKey(operations, () => elements, true);
}

function eachKey(
  operations: readonly Operation[],
  valuesOf: (own: readonly Operation[]) => readonly Json[],
  isOfLists: boolean,
): readonly Operation[] {
  const byKey = Map.groupBy(operations, ({ key }) => jsonKey(key ?? null));
  const before = [...byKey.values()].flatMap((own) =>
    valuesOf(own).map((value) => ({ value, key: own[0]!.key })),
  );
  return before.map(({ value, key }, at) => ({
    id: at - before.length,
    process: 'before the history',
    f: isOfLists ? 'append' : 'write',
    key,
    input: value,
    output: value,
    outcome: 'ok',
    // The synthetic operations run one after another, before position 0 of the history.
    start: (at - before.length) / (before.length + 1),
    end: (at - before.length) / (before.length + 1),
    invokedAt: 0,
    completedAt: 0,
  }));
}

/** The first value that was read before any write of it began. */
function firstValue(operations: readonly Operation[]): readonly Json[] {
  const writtenSince = new Map<string | number, number>();
  for (const operation of operations) {
    const value = writtenBy(operation);
    if (value === undefined || operation.outcome === 'fail') continue;
    const name = jsonKey(value);
    writtenSince.set(name, Math.min(operation.start, writtenSince.get(name) ?? Infinity));
  }
  let first: { readonly value: Json; readonly end: number } | undefined;
  for (const operation of operations) {
    const value = seenBy(operation);
    if (value === undefined || value === null || operation.end >= (first?.end ?? Infinity)) continue;
    if ((writtenSince.get(jsonKey(value)) ?? Infinity) > operation.end) first = { value, end: operation.end };
  }
  return first === undefined ? [] : [first.value];
}

/** Infers the initial list: the longest run of leading elements that were read but never appended. */
function beginning(operations: readonly Operation[]): readonly Json[] {
  const appended = new Set(operations.filter(({ f }) => f === 'append').map(({ input }) => jsonKey(input)));
  let longest: readonly Json[] = [];
  for (const operation of operations) {
    const seen = seenBy(operation);
    if (!isList(seen)) continue;
    const known = seen.findIndex((element) => appended.has(jsonKey(element)));
    const elements = known === -1 ? seen : seen.slice(0, known);
    if (elements.length > longest.length) longest = elements;
  }
  return longest;
}
