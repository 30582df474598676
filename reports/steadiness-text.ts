/** Explains why runs did not reach a steady state. */

import { formatCount, formatDuration, formatNumber, formatRate } from '../src/analysis/format.js';
import type { GrowingBacklog, PlannedChange, SteadinessResult } from '../src/analysis/results/steadiness.js';
import { SECOND } from '../src/kernel/time.js';
import { capital } from './charts/text.js';

const MANY_SECONDS = 10_000;

/** One or more whole sentences; empty if the runs are steady. */
export function steadinessText(found: SteadinessResult): string {
  switch (found.kind) {
    case 'steady':
      return '';
    case 'too short':
      return `${tooShortText(found)}.`;
    case 'growing':
      return `${capital(growingReasonText(found))}.`;
    case 'changing':
      return `The metrics describe ${theseRuns(found.runs)}, not a steady state, because ${changeText(found.change)}.`;
  }
}

/** Says how a backlog grows, as the predicate of a sentence. */
export function growthText({ isAtPeak, queueLimit, growth_per_s, isCertain }: GrowingBacklog): string {
  if (isAtPeak) return 'keeps growing at the daily peak';
  if (growth_per_s === 0 && !isCertain) return 'does not drain';
  return queueLimit === undefined
    ? 'grows without bound'
    : `grows towards its limit of ${formatCount(queueLimit)}`;
}

export const growingReasonText = ({ backlog }: { readonly backlog: GrowingBacklog }): string =>
  `the backlog of ${nameOf(backlog)} ${growthText(backlog)}${backlog.growth_per_s > 0 ? `, by ${formatRate(backlog.growth_per_s)}` : ''}${backlog.isAtPeak ? '. To see whether it drains after the peak, ask for a whole day with day=24h in daily, and no duration' : ''}`;

/** Describes a growing backlog that does not fail the run. */
export const exemptText = ({ backlog }: { readonly backlog: GrowingBacklog }): string =>
  `The backlog of ${nameOf(backlog)} grows by ${formatRate(backlog.growth_per_s)}. The expectations select classes of keys, so only their bounds decide the verdict.`;

function tooShortText(found: Extract<SteadinessResult, { slowest: object }>): string {
  const { slowest, duration_s, needs_s, runs } = found;
  const [lasts, each] = runs === 1 ? ['The run lasts', 'It'] : ['Each run lasts', 'Each'];
  return (
    `${lasts} ${seconds(duration_s)}, which is too short to measure steady-state latency, because the busiest ` +
    `queue (${slowest.resource} of ${slowest.group}) changes too slowly. ${each} would have to last ${seconds(needs_s)}`
  );
}

const changeText = ({ kind, group }: PlannedChange): string =>
  ({
    faults: 'faults are scheduled',
    'group size': `the size of ${group} can change`,
    'shared machines': `nodes share the machines of ${group}`,
    'own work': 'the nodes start their own work',
    'late start': `the clients ${group} start late`,
    'early stop': `the clients ${group} stop early`,
    'limited operations': `the clients ${group} send a limited number of operations`,
    'daily cycle': `the load of ${group} follows a daily cycle`,
    load: `the load of ${group} changes`,
  })[kind];

const theseRuns = (runs: number): string => (runs === 1 ? 'this run' : 'runs like these');

const nameOf = ({ group, resource }: GrowingBacklog): string => `${group} (${resource})`;

/** A duration in seconds as on the command line, or in days if it is very long. */
const seconds = (time_s: number): string =>
  time_s < MANY_SECONDS
    ? `${formatNumber(time_s, 4).replace(/\.0+$/, '')} s`
    : formatDuration(time_s * SECOND);
