/** Detects equal calls, which are interchangeable in the search. */
import type { Operation } from '../../history/history.js';
import { jsonKey } from '../objects/value.js';
import type { Values } from './values.js';

type EqualityTest = (a: number, b: number) => boolean;

/** Creates a test of whether two state-changing operations are the same call. */
export function createEqualityTest(
  operations: readonly Operation[],
  values: Values | undefined,
): EqualityTest {
  return values === undefined ? byCalls(operations) : byValues(operations, values);
}

/** If states are single values, two changes are equal if they require the same value and produce the same value. */
function byValues(operations: readonly Operation[], { need, leave }: Values): EqualityTest {
  return (a, b) =>
    leave[a] === leave[b] && need[a] === need[b] && operations[a]!.outcome === operations[b]!.outcome;
}

/** Compares the calls themselves. Their keys are computed lazily. */
function byCalls(operations: readonly Operation[]): EqualityTest {
  const keys = new Map<number, string | number>();
  const keyOf = (index: number): string | number => {
    let key = keys.get(index);
    if (key === undefined) {
      const { f, input, output, outcome } = operations[index]!;
      key = jsonKey([f, outcome, input, outcome === 'ok' ? output : null]);
      keys.set(index, key);
    }
    return key;
  };
  return (a, b) => operations[a]!.f === operations[b]!.f && keyOf(a) === keyOf(b);
}
