/**
 * Measures the recovery time that clients saw. It runs from the start of a fault until their operations no longer hang
 * and the success rate is permanently back at its earlier level.
 *
 * The outage ends at the last significant peak of the cumulative sum of excess failures (E. S. Page, "Continuous
 * inspection schemes", 1954). The same test finds when successes stop being late, and weights each success by its
 * delay.
 *
 * Time without requests shows neither an outage nor a recovery. The recovery time is therefore known only to lie
 * between the last failure and the next success.
 */
import { sumOf } from '../../kernel/collect.js';
import { log } from '../../kernel/math.js';
import type { Duration, Instant } from '../../kernel/time.js';

export interface Attempted {
  readonly beganAt: Instant;
  /** `Infinity` if the operation never ended. */
  readonly endedAt: Instant;
  readonly isOk: boolean;
}

/** The limits of a recovery time. Both are `Infinity` if the outage lasted to the end of the run. */
export interface RecoveryTime {
  /** The time until the last operation of the outage. */
  readonly atLeast: Duration;
  /** The time until the next success, or `Infinity` if too few operations followed to confirm the recovery. */
  readonly atMost: Duration;
}

/** Returns the end of an outage, given the weight of each operation and the index of the outage's last one. */
type EndOfOutage = (period: readonly Attempted[], weights: readonly number[], last: number) => Instant;

/**
 * A recovery is confirmed once the successes after it would be improbable at the failure rate of the outage. This is
 * the natural logarithm of that probability.
 */
const LOG_CHANCE_MAX = -10;
/** The most that a permanent rise in latency, as after a failover to another region, may add to the latency limit. */
const LASTING_DELAY_MAX: Duration = 1e9;
/**
 * The failures that are tolerated after a recovery, such as failed probes of a lost node. `share` is their share of the
 * operations, and `burst` is the size of a burst.
 */
const RESIDUAL = { share: 0.01, burst: 5 };
/** The share of successes that may be late in normal operation, because latency distributions have a tail. */
const LATE_SHARE_USUAL = 0.01;

/**
 * Returns the longest recovery time, or `undefined` if no operation succeeded before the first fault or none began after
 * it. A fault that starts during an outage prolongs that outage. Both lists are in order of time.
 */
export function recoveryTime(
  all: readonly Attempted[],
  starts: readonly Instant[],
): RecoveryTime | undefined {
  const before = all.filter(({ endedAt }) => endedAt < starts[0]!);
  if (!before.some(({ isOk }) => isOk) || all.at(-1)!.beganAt < starts[0]!) return undefined;
  const latest = all.filter(({ beganAt }) => beganAt >= starts[0]!);
  const lasting = p99Of(latest.slice(Math.floor(0.9 * latest.length)));
  const limit = Math.max(1, 2 * p99Of(before) + Math.min(2 * lasting, LASTING_DELAY_MAX));
  const longestUntil = (end: EndOfOutage): Duration => {
    let longest = 0;
    let since: Instant | undefined;
    for (const [i, start] of starts.entries()) {
      const from = since ?? start;
      const to = starts[i + 1] ?? Infinity;
      // If an operation is already late when the next fault starts, it is attributed to the current fault.
      const period = all.filter(
        ({ beganAt, endedAt }) => endedAt >= from && Math.min(endedAt, beganAt + limit) < to,
      );
      const at = Math.max(from, endOfFailures(period, before, end), endOfDelays(period, limit, end));
      const isOver = at < to;
      since = isOver ? undefined : from;
      if (isOver) longest = Math.max(longest, at - from);
    }
    return since === undefined ? longest : Infinity;
  };
  const atMost = longestUntil(latestEnd);
  return { atLeast: Math.min(atMost, longestUntil(earliestEnd)), atMost };
}

const latencyOf = ({ beganAt, endedAt }: Attempted): Duration => endedAt - beganAt;

function p99Of(some: readonly Attempted[]): Duration {
  const latencies = Float64Array.from(
    some.filter(({ isOk }) => isOk),
    latencyOf,
  ).sort();
  return latencies[Math.floor(0.99 * (latencies.length - 1))] ?? 0;
}

function endOfFailures(
  period: readonly Attempted[],
  before: readonly Attempted[],
  end: EndOfOutage,
): Instant {
  const usual = before.filter(({ isOk }) => !isOk).length / before.length;
  const allowed = usual === 0 ? RESIDUAL.share : Math.min(2 * usual + 3 / before.length, (1 + usual) / 2);
  const weights = period.map(({ isOk }) => (isOk ? 0 : 1));
  // If nothing failed before, even a single failure is an outage.
  const last =
    usual === 0
      ? lastExcess(weights, allowed, RESIDUAL.burst, 0)
      : lastExcess(weights, allowed, significantIn(period));
  return last < 0 ? -Infinity : end(period, weights, last);
}

function endOfDelays(period: readonly Attempted[], limit: Duration, end: EndOfOutage): Instant {
  const weights = period.map((each) => (each.isOk && latencyOf(each) > limit ? latencyOf(each) / limit : 0));
  const last = lastExcess(weights, 2 * LATE_SHARE_USUAL, significantIn(period));
  return last < 0 ? -Infinity : Math.max(period[last]!.endedAt, end(period, weights, last));
}

const significantIn = (period: readonly Attempted[]): number => 3 + log(1 + period.length);

/**
 * Returns the index of the last significant peak in the cumulative sum of `weight - allowed`, or -1 if there is none.
 * The first peak must exceed `first`, and later peaks must exceed `significant`.
 */
function lastExcess(
  weights: readonly number[],
  allowed: number,
  significant: number,
  first = significant,
): number {
  let last = -1;
  let sum = 0;
  let peak = first;
  weights.forEach((weight, i) => {
    sum = Math.max(0, sum + weight - allowed);
    if (sum === 0 && last >= 0) peak = significant;
    if (sum <= peak) return;
    // The sum is capped, so that a long outage does not hide a later, shorter one.
    sum = Math.min(sum, 2 * significant);
    [last, peak] = [i, sum];
  });
  return last;
}

/** The end of the outage's last operation. The outage goes on if the later successes could be one of its own streaks. */
const earliestEnd: EndOfOutage = (period, weights, last) => {
  const { outage, after } = splitAt(period, weights, last);
  const isConfirmed = latestEnd(period, weights, last) < Infinity;
  let streak = 0;
  for (const weight of outage) {
    streak = weight > 0 ? 0 : streak + 1;
    if (streak >= after.length && !isConfirmed) return Infinity;
  }
  return Math.min(period[last]!.endedAt, firstEndOf(after));
};

/** The time of the first success after the outage, or `Infinity` if too few operations followed it. */
const latestEnd: EndOfOutage = (period, weights, last) => {
  const { outage, after } = splitAt(period, weights, last);
  const share = sumOf(outage, (weight) => Math.min(1, weight)) / outage.length;
  return after.length * log(1 - share) <= LOG_CHANCE_MAX ? firstEndOf(after) : Infinity;
};

/** The weights of the operations of an outage, and the timely successes after it. */
const splitAt = (period: readonly Attempted[], weights: readonly number[], last: number) => ({
  outage: weights.slice(
    weights.findIndex((weight) => weight > 0),
    last + 1,
  ),
  after: period.filter(({ isOk }, i) => i > last && isOk && weights[i] === 0),
});

const firstEndOf = (some: readonly Attempted[]): Instant =>
  some.reduce((earliest, { endedAt }) => Math.min(earliest, endedAt), Infinity);
