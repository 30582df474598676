/**
 * `counter`: each read must be at least the sum of the additions acknowledged before it began, and at most the sum of
 * the additions that began before it ended. This matches Jepsen, whose counters only grow.
 *
 * A subtraction reduces the lower bound if it began before the read ended. It reduces the upper bound if it was
 * acknowledged before the read began. The check takes linear time.
 */
import { byStart } from '../../../kernel/collect.js';
import { type Operation, processName } from '../../history/history.js';
import type { Explanation } from '../evaluation.js';
import { amountOf } from '../objects/counter.js';
import { type CountingChecker, type CountingResult, inOrder, reportOnce } from './checker.js';

interface Sums {
  up: number;
  /** Sum of the subtractions, at most 0. */
  down: number;
}

function add(sums: Sums, amount: number): void {
  if (amount > 0) sums.up += amount;
  else sums.down += amount;
}

interface Read {
  readonly operation: Operation;
  readonly lower: number;
  readonly upper: number;
}

export const counter: CountingChecker = {
  malformed: malformedAmount,
  check(operations): CountingResult {
    const tried: Sums = { up: 0, down: 0 };
    const done: Sums = { up: 0, down: 0 };
    /** For each read, the sums of the changes that had been acknowledged when it began. */
    const doneBefore = new Map<Operation, Sums>();
    const reads: Read[] = [];
    inOrder(operations, {
      started(operation) {
        if (operation.outcome === 'fail') return;
        if (operation.f === 'read') doneBefore.set(operation, { ...done });
        else add(tried, amountOf(operation));
      },
      ended(operation) {
        if (operation.outcome === 'fail') return;
        if (operation.f !== 'read') {
          add(done, amountOf(operation));
          return;
        }
        const before = doneBefore.get(operation)!;
        doneBefore.delete(operation);
        reads.push({ operation, lower: before.up + tried.down, upper: before.down + tried.up });
      },
    });
    const errors = reads.filter(
      ({ operation, lower: low, upper: high }) => responseOf(operation) < low || responseOf(operation) > high,
    );
    return {
      verdict: errors.length === 0 ? 'pass' : 'fail',
      checked: reads.length,
      map: { reads: reads.map(tripleOf), errors: errors.map(tripleOf) },
      failures: reportOnce(
        errors,
        (read) => (responseOf(read.operation) < read.lower ? 'too low' : 'too high'),
        (read) => explainError(read, operations, lastRight(read, reads, errors)),
      ),
    };
  },
};

const responseOf = ({ output }: Operation): number => output as number;

const tripleOf = ({ operation, lower, upper }: Read) => [lower, responseOf(operation), upper];

export function malformedAmount(operation: Operation): string | undefined {
  const { f, outcome, output } = operation;
  if (f !== 'read') return Number.isSafeInteger(amountOf(operation)) ? undefined : 'a whole number to add';
  return outcome !== 'ok' || Number.isSafeInteger(output) ? undefined : 'a whole number as its result';
}

/** The last correct read that ended before this read began. */
function lastRight(
  { operation }: Read,
  reads: readonly Read[],
  errors: readonly Read[],
): Operation | undefined {
  const wrong = new Set(errors);
  return reads.findLast((read) => read.operation.end < operation.start && !wrong.has(read))?.operation;
}

/**
 * Explains a wrong read. The evidence is the read, the last correct read before it, and the changes between them
 * that can have caused the error.
 */
function explainError(
  { operation, lower, upper }: Read,
  operations: readonly Operation[],
  right: Operation | undefined,
): Explanation {
  const { end, start } = operation;
  const since = right?.start ?? -1;
  const changes = operations.filter(
    (one) => one.f !== 'read' && one.outcome !== 'fail' && one.start < end && one.end > since,
  );
  // A read that is too low has missed an acknowledged addition. That addition can have been overwritten only by a
  // change that began before the addition was acknowledged.
  const lastAcknowledged = changes.reduce(
    (last, one) => (one.end < start ? Math.max(last, one.end) : last),
    -1,
  );
  const isLost = responseOf(operation) < lower && lastAcknowledged >= 0;
  const meanwhile = isLost
    ? changes.filter((one) => one.start < lastAcknowledged || amountOf(one) < 0)
    : changes;
  const bound =
    responseOf(operation) < lower
      ? `the changes acknowledged before the read began (event ${start}) make the counter at least ${lower}`
      : `the changes attempted by then make the counter at most ${upper}`;
  const explanation = `${processName(operation)} read ${responseOf(operation)} (event ${end}), but ${bound}`;
  return {
    explanation,
    window: [...(right === undefined ? [] : [right]), operation, ...meanwhile].sort(byStart),
  };
}
