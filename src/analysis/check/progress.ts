/**
 * Progress: after the last fault, an operation succeeds at least once per interval while clients are active.
 *
 * A system must provide this liveness whenever a majority of its nodes is healthy. A wait is a gap as defined in
 * `metrics/outages.ts`, except that the wait for the first success also counts. An operation that was invoked during a
 * fault counts only if its client retries, because its request may have been lost.
 */
import type { Duration, Instant } from '../../kernel/time.js';
import { formatCount, formatDuration, formatInstant } from '../format.js';
import type { Operation } from '../history/history.js';
import { findGaps, type Outage } from '../metrics/outages.js';
import type { RunRecord } from '../run-record.js';
import { type CheckedClients, type Evaluation, evaluation, nothingChecked } from './evaluation.js';
import { type Healing, healingOf } from './healing.js';

export interface ProgressEvidence {
  readonly scenario: { readonly clients: readonly CheckedClients[] };
  readonly record: Pick<RunRecord, 'clients' | 'faults' | 'endedAt'>;
}

export function evaluateProgress(
  { client, within }: { readonly client: string; readonly within: Duration },
  { scenario, record }: ProgressEvidence,
): Evaluation {
  const group = scenario.clients.find(({ name }) => name === client);
  const operations = record.clients.find(({ name }) => name === client)?.operations ?? [];
  if (group === undefined || operations.length === 0)
    return nothingChecked(`${client} performed no operations`);
  const healing = healingOf(record);
  const reportedTime = ({ completedAt }: Operation) => completedAt ?? record.endedAt;
  const after = operations.filter((each) => reportedTime(each) >= healing.at);
  const requested = after.map((each) => requestedAfter(each, healing.at, group, reportedTime(each)));
  const witnesses = requested.filter(({ intendedAt, completedAt }) => intendedAt !== completedAt);
  const from = witnesses.reduce((least, { intendedAt }) => Math.min(least, intendedAt!), Infinity);
  const to = after.reduce((latest, each) => Math.max(latest, reportedTime(each)), 0);
  const left = Math.max(0, to - from);
  const longest = findGaps(requested, record.endedAt)
    .map((outage): Outage => ({ from: Math.max(outage.from, healing.at), to: Math.min(outage.to, to) }))
    .reduce<Outage>((most, each) => (each.to - each.from > most.to - most.from ? each : most), {
      from,
      to: from,
    });
  const wait = witnesses.length === 0 ? 0 : longest.to - longest.from;
  const longestWait = `longest wait ${formatDuration(wait)}`;
  if (wait > within) {
    const reason = explain(longest, operations, { group, healing, within });
    return evaluation('fail', longestWait, requested.length, {
      value: wait,
      reason,
      at: longest.from + within,
    });
  }
  if (left < within) {
    const since =
      healing.last === undefined ? '' : ` after the last fault had ended (${formatInstant(healing.at)})`;
    return nothingChecked(
      `${client} sent requests for only ${formatDuration(left)}${since}, which is shorter than the allowed wait of ${formatDuration(within)}`,
    );
  }
  return evaluation('pass', longestWait, requested.length, { value: wait });
}

/**
 * Moves the start of an operation that was invoked during a fault to the time of its first retry after the fault. If
 * there is no such retry, the operation counts as not having waited.
 */
function requestedAfter(
  operation: Operation,
  healed: Instant,
  group: CheckedClients,
  reported: Instant,
): Operation {
  const { intendedAt = operation.invokedAt } = operation;
  if (intendedAt >= healed) return { ...operation, intendedAt };
  const again = group.attempts === 1 ? Infinity : healed + group.timeout;
  return { ...operation, intendedAt: Math.min(again, reported), completedAt: reported };
}

function explain(
  { from, to }: Outage,
  operations: readonly Operation[],
  { group, healing, within }: { group: CheckedClients; healing: Healing; within: Duration },
): string {
  const waiting = operations.filter(
    ({ intendedAt, invokedAt, completedAt = to }) => (intendedAt ?? invokedAt) < to && completedAt > from,
  );
  const failed = waiting.filter(({ outcome }) => outcome === 'fail').length;
  const lost = waiting.filter(({ outcome }) => outcome === 'info').length;
  const outcomes = [
    failed === 0 ? '' : `${formatCount(failed)} failed`,
    lost === 0 ? '' : `${formatCount(lost)} got no response`,
  ].filter((text) => text !== '');
  const breakdown = outcomes.length === 0 ? '' : ` (${outcomes.join(', ')})`;
  const since =
    healing.last === undefined
      ? 'No fault ended before this period'
      : healing.sync === undefined
        ? `The last fault, ${healing.last}, had ended at ${formatInstant(healing.at)}`
        : `The faults and ${healing.sync} had ended by ${formatInstant(healing.at)}`;
  return (
    `no operation succeeded for ${formatDuration(to - from)}, from ${formatInstant(from)} to ${formatInstant(to)}, ` +
    `although ${group.name} sent ${formatCount(waiting.length, 'operation')} to ${group.target} in that time${breakdown}. ` +
    `${since}. An operation was expected to succeed at least every ${formatDuration(within)}.`
  );
}
