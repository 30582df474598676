/**
 * Finds a key or a value that a history records both as a number and as a string. Checkers take the two for different ones,
 * which can hide a violation or feign one.
 */
import type { Json, Operation } from '../../history/history.js';
import { isSteps, type Transaction } from '../../history/transaction.js';
import type { Verdict } from '../../verdict.js';
import { isList } from '../objects/value.js';

interface Outcome {
  readonly verdict: Verdict;
  readonly reason?: string | undefined;
}

/** The key and the value of an operation or of one step, with the position of its invocation. */
type Access = readonly [key: Json | undefined, value: Json | undefined, start: number];

/** The values of these operations are not stored ones: they are sizes and flags. */
const OTHER_VALUES: ReadonlySet<string> = new Set(['len', 'contains']);

export function* accessesOf(operations: Iterable<Operation>): Generator<Access> {
  for (const { f, key, input, output, start } of operations)
    for (const value of [input, output])
      if (key === undefined && isSteps(value)) yield* accessesIn([{ steps: value, start }]);
      else yield [key, OTHER_VALUES.has(f) ? null : value, start];
}

export function* accessesIn(
  transactions: Iterable<Pick<Transaction, 'start'> & { readonly steps: readonly (readonly Json[])[] }>,
): Generator<Access> {
  for (const { steps, start } of transactions) for (const [, key, value] of steps) yield [key, value, start];
}

/** If the types are mixed, a pass becomes inconclusive, and a failure gets the likely reason. */
export function withMixedTypes<R extends Outcome>(result: R, accesses: Iterable<Access>): R {
  const reason = mixedTypes(accesses);
  if (reason === undefined) return result;
  if (result.verdict !== 'fail') return { ...result, verdict: 'inconclusive', reason };
  return { ...result, reason: result.reason ?? reason };
}

function mixedTypes(accesses: Iterable<Access>): string | undefined {
  const keys = createTwinFinder('key');
  const valuesByKey = new Map<Json | undefined, TwinFinder>();
  for (const [key, value, start] of accesses) {
    const values = valuesByKey.getOrInsertComputed(isList(key) ? key.join() : key, () =>
      createTwinFinder('value'),
    );
    let found = keys(key, start);
    for (const item of isList(value) ? value : [value]) found ??= values(item, start);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Remembers a number or a string, and explains the mistake if it has seen the same one in the other type. */
type TwinFinder = (item: Json | undefined, start: number) => string | undefined;

function createTwinFinder(role: string): TwinFinder {
  const firstSeen = new Map<number, { readonly isString: boolean; readonly start: number }>();
  return (item, start) => {
    const isString = typeof item === 'string';
    const number = isString && String(Number(item)) === item ? Number(item) : item;
    if (typeof number !== 'number') return undefined;
    const first = firstSeen.get(number) ?? firstSeen.getOrInsert(number, { isString, start });
    if (first.isString === isString) return undefined;
    const [asNumber, asString] = (isString ? [first.start, start] : [start, first.start]).map(eventText);
    return `The history has the ${role} ${number}${asNumber} and the ${role} "${number}"${asString}. A number and a string are different ${role}s, so record them with the same type.`;
  };
}

/** An operation without an invocation has no position of its own. */
const eventText = (start: number): string => (Number.isInteger(start) ? ` (event ${start})` : '');
