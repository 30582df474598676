/**
 * `queue`: each dequeued value must have been enqueued before. Every `enqueue` that began may have taken effect, and
 * only successful dequeues count. Elements may remain. Matches Jepsen's checker with an unordered queue.
 */
import { type Json, type Operation, processName } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { isList, jsonKey, showJson } from '../objects/value.js';
import { type Bag, countOf, put, valuesOf } from './bag.js';
import { type CountingChecker, type CountingResult, inOrder } from './checker.js';

export const queue: CountingChecker = {
  malformed: malformedDrain,
  check(operations): CountingResult {
    const held: Bag = new Map();
    let checked = 0;
    let first: { readonly value: Json; readonly by: Operation } | undefined;
    inOrder(operations, {
      started: ({ f, input }) => {
        if (f === 'enqueue') put(held, input, 1);
      },
      ended: (by) => {
        for (const value of takenBy(by)) {
          checked++;
          if (first !== undefined) continue;
          if (countOf(held, value) === 0) first = { value, by };
          else put(held, value, -1);
        }
      },
    });
    if (first === undefined) {
      return { verdict: 'pass', checked, map: { 'final-queue': valuesOf(held) }, failures: [] };
    }
    const error = `can't dequeue ${showJson(first.value)}`;
    const failures = [fromNowhere(first.value, first.by, operations)];
    return { verdict: 'fail', checked, map: { error }, failures };
  },
};

/** The elements that an operation returned. An output of `null` means that it returned no element. */
export function takenBy({ f, outcome, output }: Operation): readonly Json[] {
  if (outcome !== 'ok' || output === null) return [];
  if (f === 'dequeue') return [output];
  return f === 'drain' && isList(output) ? output : [];
}

export function malformedDrain({ f, outcome, output }: Operation): string | undefined {
  const isWrong =
    (f === 'drain' || f === 'remaining') && outcome === 'ok' && output !== null && !isList(output);
  return isWrong ? 'a list of the removed values' : undefined;
}

/** Explains an element that was dequeued more often than enqueued. The evidence is every earlier operation on it. */
function fromNowhere(value: Json, by: Operation, operations: readonly Operation[]): Explanation {
  const key = jsonKey(value);
  const isIt = (other: Json) => jsonKey(other) === key;
  const window = operations.filter(
    (one) =>
      one === by ||
      (one.f === 'enqueue' && one.start <= by.end && isIt(one.input)) ||
      (one.end <= by.end && takenBy(one).some(isIt)),
  );
  const puts = window.filter(({ f }) => f === 'enqueue').length;
  const times = puts === 1 ? 'once' : `${puts} times`;
  const had = puts === 0 ? 'no enqueue of it had begun' : `it had been enqueued ${times} at most`;
  const more = puts === 0 ? '' : `, and had already been dequeued ${puts} ${puts === 1 ? 'time' : 'times'}`;
  const what = `${processName(by)} dequeued ${showJson(value)} (event ${by.end})`;
  return { explanation: `${what}, but by then ${had}${more}`, window };
}
