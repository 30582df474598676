/**
 * The recovery time that clients saw: from the start of a fault until their success rate is lastingly as before.
 *
 * If no operation failed before the first fault, the outage ends with the last failure. Otherwise it ends at the last
 * significant peak of the cumulative sum of excess failures (E. S. Page, "Continuous inspection schemes", 1954).
 */
import { log } from '../../kernel/math.js';
import type { Duration, Instant } from '../../kernel/time.js';

export interface Attempted {
  readonly beganAt: Instant;
  /** `Infinity` if the operation never ended. */
  readonly endedAt: Instant;
  readonly isOk: boolean;
}

/** A recovery is lasting once so many operations have followed that the outage would have failed this many of them. */
const FAILURES_AVOIDED_MIN = 10;

/**
 * Returns the longest recovery time, `Infinity` if the clients never recovered, or `undefined` if no operation succeeded
 * before the first fault or none began after it. A fault that starts during an outage prolongs that outage. Both lists
 * are in order of time.
 */
export function recoveryTime(all: readonly Attempted[], starts: readonly Instant[]): Duration | undefined {
  const before = all.filter(({ endedAt }) => endedAt < starts[0]!);
  if (!before.some(({ isOk }) => isOk) || all.at(-1)!.beganAt < starts[0]!) return undefined;
  let longest = 0;
  let since: Instant | undefined;
  for (const [i, start] of starts.entries()) {
    const [from, to] = [since ?? start, starts[i + 1] ?? Infinity];
    const period = all.filter(({ endedAt }) => endedAt >= from && (endedAt < to || to === Infinity));
    const at = recoveredAt(period, lastFailureOf(period, before), from);
    since = at === undefined ? from : undefined;
    if (at !== undefined) longest = Math.max(longest, at - from);
  }
  return since === undefined ? longest : Infinity;
}

const failuresIn = (some: readonly Attempted[]): number => some.filter(({ isOk }) => !isOk).length;

/** The index of the last failure that the usual failure rate does not explain, or -1. */
function lastFailureOf(period: readonly Attempted[], before: readonly Attempted[]): number {
  const usual = failuresIn(before) / before.length;
  const allowed = usual === 0 ? 0 : Math.min(2 * usual + 3 / before.length, (1 + usual) / 2);
  const significant = usual === 0 ? 0 : 3 + log(1 + period.length);
  let [last, sum, peak] = [-1, 0, significant];
  period.forEach(({ isOk }, i) => {
    sum = Math.max(0, sum + (isOk ? 0 : 1) - allowed);
    if (sum === 0) peak = significant;
    if (sum > peak) [last, peak] = [i, sum];
  });
  return last;
}

/** The time of the first success after the outage, or `undefined` if too few operations followed it. */
function recoveredAt(period: readonly Attempted[], last: number, from: Instant): Instant | undefined {
  if (last < 0) return from;
  const first = period.findIndex(({ isOk }) => !isOk);
  const outage = period.slice(first, last + 1);
  const after = period.slice(last + 1).filter(({ isOk }) => isOk);
  if ((after.length * failuresIn(outage)) / outage.length < FAILURES_AVOIDED_MIN) return undefined;
  return after.reduce((earliest, { endedAt }) => Math.min(earliest, endedAt), Infinity);
}
