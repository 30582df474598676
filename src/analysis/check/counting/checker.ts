/**
 * The interface of counting checkers.
 *
 * Each result contains both a map in Jepsen's format and explanations for the user.
 */
import type { Json, Operation } from '../../history/history.js';
import type { Verdict } from '../../verdict.js';
import type { Explanation } from '../evaluation.js';
import { compareJson } from '../objects/value.js';
import type { RecordedFault } from '../recorded-faults.js';

/** The result map in Jepsen's format, without the `valid?` field, which follows from the verdict. */
export type CountingMap = { readonly [name: string]: Json };

export interface CountingResult {
  readonly verdict: Verdict;
  /** Why the verdict is `inconclusive`. */
  readonly reason?: string;
  /** Set if that is only because the history has nothing to check, as random faults can cause. */
  readonly isIdle?: true;
  /** Number of operations checked. */
  readonly checked: number;
  readonly map: CountingMap;
  /** At most {@link FAILURES_MAX} examples. The map contains the full counts. */
  readonly failures: readonly Explanation[];
}

export interface CountingOptions {
  /** For `set-full`: whether it is a violation if a later read lacks an element, even if the element reappears. */
  readonly linearizable?: boolean;
  /** For `bank`: all accounts, their total, and whether balances may be negative. */
  readonly accounts?: readonly string[];
  readonly totalAmount?: number;
  readonly negativeBalances?: boolean;
  /** Faults recorded in the history, to explain losses. */
  readonly faults?: readonly RecordedFault[];
  /** Looks up an additional field of an operation's events, such as `redelivered`, or the `value` of its completion. */
  readonly fieldOf?: (operation: Operation, name: string) => Json | undefined;
  /** For `kafka`: whether each poll may begin at any offset. */
  readonly seeks?: boolean;
  /**
   * For `set-full` and `kafka`: whether the history has every write since the object was empty, and ends with final reads.
   * A value that nobody wrote, or that no read returned, is then a violation.
   */
  readonly isComplete?: boolean;
  /** For `lag`: the longest time that a message may wait, in ns. */
  readonly lagMax?: number;
  /** For `long-fork`: the number of keys per read. Defaults to the number of keys in the first read. */
  readonly groupSize?: number;
}

export interface CountingChecker {
  /** Operations that the checker cannot handle, each with the reason. */
  readonly refuses?: { readonly [f: string]: string };
  /** Operations that make the whole history an error, each with a hint. */
  readonly rejects?: { readonly [f: string]: string };
  /** The hint shown if a history contains none of the checker's operations. */
  readonly hint?: string;
  /** Whether the checker processes all keys together instead of one at a time. */
  readonly knowsKeys?: true;
  /** Describes the expected form of an operation's values; `undefined` if they are well-formed. */
  malformed?(operation: Operation): string | undefined;
  /** Checks one object. Operations are sorted by invocation, and include failed ones. */
  check(operations: readonly Operation[], options: CountingOptions): CountingResult;
}

export const FAILURES_MAX = 10;

/** Selects example failures from each kind in turn, so that every kind is shown. */
export function sampleFailures(...kinds: readonly (readonly Explanation[])[]): readonly Explanation[] {
  const some: Explanation[] = [];
  for (let at = 0; at < FAILURES_MAX && kinds.some((kind) => at < kind.length); at++)
    for (const kind of kinds) {
      const failure = kind[at];
      if (failure !== undefined && some.length < FAILURES_MAX) some.push(failure);
    }
  return some;
}

/** Explains the first items of a list. */
export const explainSome = <T>(
  list: readonly T[],
  explain: (item: T) => Explanation,
): readonly Explanation[] => list.slice(0, FAILURES_MAX).map(explain);

/** Groups items with the same problem, and explains the first of each group with a count of the rest. */
export function reportOnce<T>(
  list: readonly T[],
  problemOf: (item: T) => string | number,
  explain: (item: T) => Explanation,
): readonly Explanation[] {
  const counts = new Map<string | number, { readonly first: T; count: number }>();
  for (const item of list) {
    const known = counts.get(problemOf(item));
    if (known === undefined) counts.set(problemOf(item), { first: item, count: 1 });
    else known.count++;
  }
  return explainSome([...counts.values()], ({ first, count }) => {
    const { explanation, window } = explain(first);
    const more =
      count === 1 ? '' : `. The same violation occurs in ${count - 1} more ${count === 2 ? 'case' : 'cases'}`;
    return { explanation: `${explanation}${more}`, window };
  });
}

/** The operation's completion in Jepsen's format, or its invocation if there is no completion. */
export function eventOf({ f, process, input, output, outcome, start, end }: Operation): CountingMap {
  const index = Number.isFinite(end) ? end : start;
  return { index, type: outcome, process, f, value: outcome === 'ok' && output !== null ? output : input };
}

/** Calls the functions for all invocations and completions in real-time order. */
export function inOrder(
  operations: readonly Operation[],
  { started, ended }: { started(operation: Operation): void; ended(operation: Operation): void },
): void {
  const byEnd = operations.filter(({ end }) => Number.isFinite(end)).sort((a, b) => a.end - b.end);
  let next = 0;
  for (const operation of operations) {
    for (; next < byEnd.length && byEnd[next]!.end < operation.start; next++) ended(byEnd[next]!);
    started(operation);
  }
  for (; next < byEnd.length; next++) ended(byEnd[next]!);
}

export const sorted = (values: Iterable<Json>): Json[] => [...values].sort(compareJson);
