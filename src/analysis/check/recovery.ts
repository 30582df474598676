/**
 * Recovery: after its last fault or load peak, a run performs as well as the same run without faults and peaks.
 *
 * The check compares the operations of both runs, from a given time after the disturbance until the end. The run has
 * recovered if two conditions hold. First, its success rate is not lower. Second, its p99 latency is at most 1.5 times
 * the undisturbed p99, with failed operations counting as infinitely slow. Both comparisons allow for random variation
 * (see `stats/shares.ts`). They must also hold in the first half of that period, its first quarter and so on, because a
 * long healthy time would otherwise dilute a late recovery.
 *
 * With fewer than 500 operations in either run there is no p99, so the check can fail but cannot pass.
 */
import type { Duration, Instant } from '../../kernel/time.js';
import { formatCount, formatDuration, formatRatio, trimZeros } from '../format.js';
import { hasResponse } from '../history/history.js';
import type { RunRecord } from '../run-record.js';
import { hasMore } from '../stats/shares.js';
import { type Evaluation, evaluation } from './evaluation.js';

/** The last fault or load peak of a run, with access to an undisturbed version of the run for comparison. */
export interface Disturbance {
  readonly kind: 'fault' | 'peak';
  /** What happened at the time `over`, such as `the last fault ended`. */
  readonly what: string;
  /** The time at which the first fault or load peak began. */
  readonly began: Instant;
  /** The time at which the last fault or load peak ended. */
  readonly over: Instant;
  /** Simulates the run without faults and load peaks. The simulation runs on the first call. */
  without(): Pick<RunRecord, 'clients' | 'stopped'>;
}

export interface RecoveryEvidence {
  readonly scenario: { readonly duration: Instant; readonly warmUp: Instant };
  readonly record: Pick<RunRecord, 'clients' | 'stopped'>;
  /** The last fault or load peak, or `undefined` if the run had neither. */
  readonly disturbance?: Disturbance | undefined;
}

/** The minimum number of operations for a p99. */
const OPERATIONS_MIN = 500;
const SLOWER = 1.5;
/** Fewer operations than this can hardly differ significantly. */
const PERIOD_OPERATIONS_MIN = 50;

/** The latencies from the time limit until `to`, in the run and in the baseline. */
interface Period {
  readonly to: Instant;
  readonly now: readonly Duration[];
  readonly usual: readonly Duration[];
}

export function evaluateRecovery(
  { client, within }: { readonly client: string; readonly within: Duration },
  { scenario, record, disturbance }: RecoveryEvidence,
): Evaluation {
  if (disturbance === undefined)
    return inconclusiveBecause('nothing to check', 'the run has no fault or load spike to recover from');
  const { duration, warmUp } = scenario;
  const from = Math.max(disturbance.over + within, warmUp);
  const later = `${trimZeros(formatDuration(within))} after ${disturbance.what}`;
  const longer = () => {
    const enough = from + (OPERATIONS_MIN * duration) / latenciesOf(record, client, 0, duration).length;
    return enough < Infinity ? `; a run of ${formatDuration(1.1 * enough, 2)} would be long enough` : '';
  };
  if (from >= duration) return inconclusiveBecause('too short', `the run ends less than ${later}${longer()}`);
  const without = disturbance.without();
  const stopped = record.stopped ?? without.stopped;
  if (stopped !== undefined) return evaluation('inconclusive', stopped, 0, { reason: stopped });
  const periods = periodsOf(from, duration, (to) => ({
    now: latenciesOf(record, client, from, to),
    usual: latenciesOf(without, client, from, to),
  }));
  const { now, usual } = periods.at(-1)!;
  const first = periods.findIndex((each) => failsMore(each, usual) || isSlower(each, usual));
  if (first >= 0) {
    const shown = periods.slice(first).find((each) => each.now.length >= OPERATIONS_MIN) ?? periods.at(-1)!;
    const p99 = p99Of(shown.now);
    const difference =
      failsMore(periods[first]!, usual) || p99 === Infinity
        ? `${successText(shown.now)} of the operations of ${client} succeed, against ${successText(shown.usual)}`
        : `the p99 latency of ${client} is ${formatDuration(p99)}, against ${formatDuration(p99Of(shown.usual))}`;
    const over = `measured over ${formatDuration(shown.to - from, 2)}`;
    const reason = `${later}, ${difference} without the ${disturbance.kind} (${over})`;
    return evaluation('fail', observedText(shown.now), now.length, { reason });
  }
  const count = Math.min(now.length, usual.length);
  if (count >= OPERATIONS_MIN) return evaluation('pass', observedText(now), now.length);
  return inconclusiveBecause(
    'too short',
    `only ${formatCount(count, 'operation')} ran later than ${later}${longer()}`,
  );
}

/** The period from `from` to `end`, its first half, its first quarter and so on, the shortest first. */
function periodsOf(
  from: Instant,
  end: Instant,
  until: (to: Instant) => Omit<Period, 'to'>,
): readonly Period[] {
  const periods = [{ to: end, ...until(end) }];
  for (let span = (end - from) / 2; span >= 1; span /= 2) {
    const period = { to: from + span, ...until(from + span) };
    if (Math.min(period.now.length, period.usual.length) < PERIOD_OPERATIONS_MIN) break;
    periods.unshift(period);
  }
  return periods;
}

/** Creates the evaluation for a run that shows neither recovery nor a failure to recover. */
const inconclusiveBecause = (idle: Evaluation['idle'] & string, reason: string): Evaluation =>
  evaluation('inconclusive', reason, 0, { reason, idle });

/** Latencies of the operations intended to start in this period; `Infinity` for failed operations. */
function latenciesOf(
  { clients }: Pick<RunRecord, 'clients'>,
  client: string,
  from: Instant,
  to: Instant,
): readonly Duration[] {
  const { operations = [], timings } = clients.find(({ name }) => name === client) ?? {};
  const latencies: Duration[] = [];
  if (timings !== undefined) {
    for (let i = 0; i < timings.length; i += 2)
      if (timings[i]! >= from && timings[i]! < to) latencies.push(timings[i + 1]!);
    return latencies;
  }
  for (const each of operations) {
    const { invokedAt, intendedAt = invokedAt, completedAt = Infinity } = each;
    if (intendedAt < from || intendedAt >= to || each.restarted) continue;
    latencies.push(hasResponse(each) ? completedAt - intendedAt : Infinity);
  }
  return latencies;
}

const beyond = (all: readonly Duration[], limit: Duration) => all.map((latency) => latency > limit);

/**
 * A period must be worse than the whole baseline, which shows how much bursts vary, and than the same period of the
 * baseline, which may contain a burst of its own.
 */
const exceeds = ({ now, usual }: Period, whole: readonly Duration[], limit: Duration, limitBefore = limit) =>
  hasMore(beyond(now, limit), beyond(whole, limitBefore)) &&
  (usual === whole || hasMore(beyond(now, limit), beyond(usual, limitBefore)));

const failsMore = (period: Period, whole: readonly Duration[]) => exceeds(period, whole, Number.MAX_VALUE);

function isSlower(period: Period, whole: readonly Duration[]): boolean {
  const p99 = p99Of(whole);
  return whole.length >= OPERATIONS_MIN && exceeds(period, whole, SLOWER * p99, p99);
}

function observedText(latencies: readonly Duration[]): string {
  const p99 = p99Of(latencies);
  return `${successText(latencies)} succeeded${p99 < Infinity ? `, p99 ${formatDuration(p99)}` : ''}`;
}

const successText = (latencies: readonly Duration[]): string =>
  formatRatio(latencies.filter((latency) => latency < Infinity).length / latencies.length);

const p99Of = (latencies: readonly Duration[]): Duration =>
  new Float64Array(latencies).sort()[Math.ceil(0.99 * latencies.length) - 1] ?? Infinity;
