/**
 * Measures the recovery time that clients saw, from the start of a fault. The operations before the first fault are normal.
 *
 * Time without requests shows neither an outage nor a recovery. The recovery time is therefore known only to lie
 * between the last failure and the next success.
 */
import type { Duration, Instant } from '../../kernel/time.js';
import {
  endOfOutage,
  lateLimitOf,
  operationSignals,
  type Signal,
  stepsToRecover,
} from '../record/recovery.js';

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

/** The most that a permanent rise in latency, as after a failover to another region, may add to the latency limit. */
const LASTING_DELAY_MAX: Duration = 1e9;

/**
 * Returns the longest recovery time, or `undefined` if no operation succeeded before the first fault or none began after
 * it. A fault that starts during an outage prolongs that outage. Both lists are in order of time.
 */
export function recoveryTime(
  all: readonly Attempted[],
  starts: readonly Instant[],
): RecoveryTime | undefined {
  const before = all.filter(({ endedAt }) => endedAt < starts[0]!).map(latencyOf);
  if (!before.some(Number.isFinite) || all.at(-1)!.beganAt < starts[0]!) return undefined;
  const latest = all.filter(({ beganAt }) => beganAt >= starts[0]!);
  const lasting = lateLimitOf(latest.slice(Math.floor(0.9 * latest.length)).map(latencyOf));
  const limit = lateLimitOf(before) + Math.min(lasting, LASTING_DELAY_MAX);
  const longestOf = (side: keyof RecoveryTime): Duration => {
    let longest = 0;
    let since: Instant | undefined;
    for (const [i, start] of starts.entries()) {
      const from = since ?? start;
      const to = starts[i + 1] ?? Infinity;
      // If an operation is already late when the next fault starts, it is attributed to the current fault.
      const period = all.filter(
        ({ beganAt, endedAt }) => endedAt >= from && Math.min(endedAt, beganAt + limit) < to,
      );
      const signals = operationSignals(period.map(latencyOf), before, limit);
      const at = Math.max(from, ...signals.map((signal) => endOf(signal, period)[side]));
      const isOver = at < to;
      since = isOver ? undefined : from;
      if (isOver) longest = Math.max(longest, at - from);
    }
    return since === undefined ? longest : Infinity;
  };
  const atMost = longestOf('atMost');
  return { atLeast: Math.min(atMost, longestOf('atLeast')), atMost };
}

const latencyOf = ({ beganAt, endedAt, isOk }: Attempted): Duration => (isOk ? endedAt - beganAt : Infinity);

/** The instants between which the outage of a signal ended. */
function endOf(signal: Signal, period: readonly Attempted[]): Record<keyof RecoveryTime, Instant> {
  const { excess } = signal;
  const end = endOfOutage(signal);
  const last = period[end - 1];
  if (last === undefined) return { atLeast: 0, atMost: 0 };
  const after = period.filter((_, i) => i >= end && excess[i]! < 0);
  const next = after.reduce((earliest, { endedAt }) => Math.min(earliest, endedAt), Infinity);
  // A failure may wait for its timeout although the system is back.
  const atLeast = last.isOk ? last.endedAt : Math.min(last.endedAt, next);
  if (stepsToRecover([signal]) < Infinity) return { atLeast, atMost: Math.max(atLeast, next) };
  const abnormal = excess.slice(0, end).flatMap((each, i) => (each > 0 ? i : []));
  const hadSuchStreak = abnormal.some((at, i) => at - (abnormal[i - 1] ?? at - 1) > after.length);
  return { atLeast: hadSuchStreak ? Infinity : atLeast, atMost: Infinity };
}
