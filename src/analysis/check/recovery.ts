/**
 * Checks that no outage remains a given time after the last fault or load peak. The same run without them is normal.
 *
 * With fewer than 500 operations in either run there is no p99, so the check can fail but cannot pass.
 */
import type { Duration, Instant } from '../../kernel/time.js';
import { formatCount, formatDuration, formatRatio, trimZeros } from '../format.js';
import { hasResponse } from '../history/history.js';
import { endOfOutage, lateLimitOf, operationSignals, type Signal } from '../record/recovery.js';
import type { RunRecord } from '../run-record.js';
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
  // A run that was stopped is not compared, so it needs no baseline.
  const without = record.stopped === undefined ? disturbance.without() : record;
  const { stopped } = without;
  if (stopped !== undefined) return evaluation('inconclusive', stopped, 0, { reason: stopped });
  const now = latenciesOf(record, client, from, duration);
  const usual = latenciesOf(without, client, from, duration);
  const limit = usual.length < OPERATIONS_MIN ? Infinity : lateLimitOf(usual);
  const baseline = operationSignals(usual, usual, limit, false);
  const [failing = 0, late = 0] = operationSignals(now, usual, limit, false).map(
    ({ excess, significant }, i) =>
      // The baseline shows which bursts the system has of its own.
      endOfOutage({ excess, significant: significant + 2 * highestPeakOf(baseline[i]!) }),
  );
  if (failing + late > 0) {
    const outage = now.slice(0, failing || late);
    const difference =
      failing > 0 || p99Of(outage) === Infinity
        ? `${successText(outage)} of the operations of ${client} succeed, against ${successText(usual)}`
        : `the p99 latency of ${client} is ${formatDuration(p99Of(outage))}, against ${formatDuration(p99Of(usual))}`;
    const over = `measured over ${formatCount(outage.length, 'operation')}`;
    const reason = `${later}, ${difference} without the ${disturbance.kind} (${over})`;
    return evaluation('fail', observedText(outage), now.length, { reason });
  }
  const count = Math.min(now.length, usual.length);
  if (count >= OPERATIONS_MIN) return evaluation('pass', observedText(now), now.length);
  return inconclusiveBecause(
    'too short',
    `only ${formatCount(count, 'operation')} ran later than ${later}${longer()}`,
  );
}

function highestPeakOf({ excess }: Signal): number {
  let sum = 0;
  return excess.reduce((peak, each) => {
    sum = Math.max(0, sum + each);
    return Math.max(peak, sum);
  }, 0);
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

function observedText(latencies: readonly Duration[]): string {
  const p99 = p99Of(latencies);
  return `${successText(latencies)} succeeded${p99 < Infinity ? `, p99 ${formatDuration(p99)}` : ''}`;
}

const successText = (latencies: readonly Duration[]): string =>
  formatRatio(latencies.filter((latency) => latency < Infinity).length / latencies.length);

const p99Of = (latencies: readonly Duration[]): Duration =>
  new Float64Array(latencies).sort()[Math.ceil(0.99 * latencies.length) - 1] ?? Infinity;
