/** Explains why runs did not reach a steady state, and what to do about it. */

import { formatCount, formatDuration, formatNumber, formatRate } from '../src/analysis/format.js';
import type { ReasonOf } from '../src/analysis/results/reason.js';
import type {
  BacklogResult,
  GrowingBacklog,
  PlannedChange,
  SteadinessResult,
  UnclearTrend,
} from '../src/analysis/results/steadiness.js';
import { SECOND } from '../src/kernel/time.js';
import { capital } from './charts/text.js';

const IF_BOUNDED = 'If this queue has a limit or waits for a failover, a longer run shows what happens then.';
const IF_HELD = 'The work is held back, and a longer run shows whether it is released.';
const ONCE_FULL = 'A longer run shows what happens once the queue is full.';
const AFTER_PEAK =
  'To see how large it gets and whether it drains after the peak, simulate a whole day (see day= in daily).';
const MANY_SECONDS = 10_000;

/** One or more whole sentences; empty if the runs are steady. */
export function steadinessText(found: SteadinessResult): string {
  switch (found.kind) {
    case 'steady':
      return '';
    case 'too short':
      return 'backlog' in found
        ? `${capital(unclearTrendText(found))}.`
        : `${tooShortText(found)}. Use --set duration=${found.needs_s}s`;
    case 'growing':
      if (found.backlog.livelock_s !== undefined)
        return `The backlog of ${nameOf(found.backlog)} is in a livelock, with about ${formatCount(Math.round(found.backlog.to))} waiting at the end of the run.`;
      return `${overloadText(found.backlog)} ${consequenceText(found)}`;
    case 'changing':
      return `The metrics describe ${theseRuns(found.runs)}, not a steady state, because ${changeText(found.change)}.`;
  }
}

/** Like {@link steadinessText}, without the option that lengthens runs that are too short. */
export function steadinessFact(found: SteadinessResult): string {
  if (found.kind !== 'too short') return steadinessText(found);
  return 'backlog' in found ? capital(unclearTrendFact(found)) : tooShortText(found);
}

/** Says how a backlog grows, as the predicate of a sentence. */
export function growthText({ isAtPeak, queueLimit, idleAt, livelock_s }: GrowingBacklog): string {
  if (livelock_s !== undefined)
    return 'does not drain, because the same work is repeated and never completed';
  if (idleAt !== undefined) return 'is held back, and still grows at the end of the run';
  if (isAtPeak) return 'keeps growing during the daily peak';
  return queueLimit === undefined
    ? 'grows without bound'
    : `grows towards its limit of ${formatCount(queueLimit)} per node`;
}

export function growingReasonText({ backlog }: ReasonOf<'growing backlog'>): string {
  if (backlog.livelock_s !== undefined) return livelockText(backlog);
  const fact = `the backlog of ${nameOf(backlog)} ${growthText(backlog)}`;
  return backlog.idleAt === undefined ? `${fact}: ${ratesOf(backlog)}` : fact;
}

const livelockText = (backlog: GrowingBacklog): string =>
  `the backlog of ${nameOf(backlog)} does not drain: ${backlog.group} repeats the same work, and completed none of it in the last ${formatDuration(backlog.livelock_s! * SECOND, 2)}`;

export const unclearTrendFact = ({ backlog, duration_s, day_s }: UnclearTrend): string =>
  day_s === undefined
    ? `the backlog of ${nameOf(backlog)} averages ${formatNumber(backlog.to)} near the end of the run, and the run does not show whether it drains`
    : `the backlog of ${nameOf(backlog)} is ${formatNumber(backlog.to)} after ${seconds(duration_s)}, and the run ends before it has drained`;

export function unclearTrendText(trend: UnclearTrend): string {
  const { needs_s, isChanging, day_s } = trend;
  const next = `--set duration=${needs_s}s`;
  if (day_s !== undefined)
    return `${unclearTrendFact(trend)}. To see whether it grows from day to day, simulate two days${day_s > MANY_SECONDS ? ', compressed with day= in daily' : `: ${next}`}`;
  const advice = isChanging
    ? 'To decide, let the run continue after the last fault or change of load'
    : 'To decide, use longer runs';
  return `${unclearTrendFact(trend)}. ${advice}: ${next}`;
}

/** Describes a growing backlog that does not fail the run. */
export const exemptText = ({ backlog }: { readonly backlog: BacklogResult }): string =>
  `The backlog of ${nameOf(backlog)} grows by ${formatRate(backlog.growth_per_s)}. It does not fail the run, because the key classes that the expectations select do not wait behind it.`;

function tooShortText(found: Extract<SteadinessResult, { slowest: object }>): string {
  const { slowest, duration_s, needs_s, runs } = found;
  const [lasts, each] = runs === 1 ? ['The run lasts', 'It'] : ['Each run lasts', 'Each'];
  return (
    `${lasts} ${seconds(duration_s)}, which is too short to measure steady-state latency, because the busiest ` +
    `queue (${slowest.resource} of ${slowest.group}) changes too slowly. ${each} would have to last ${seconds(needs_s)}`
  );
}

function overloadText(backlog: GrowingBacklog): string {
  const { from, to, growth_per_s, allBusy, shortMachines, idleAt, group } = backlog;
  const state = shortMachines
    ? `it runs on ${shortMachines}, where threads wait for the CPU of a machine`
    : allBusy && busy(backlog);
  const seen =
    growth_per_s > 0
      ? `, from ${formatNumber(from)} to ${formatNumber(to)} within ${formatDuration(((to - from) / growth_per_s) * SECOND, 2)}`
      : '';
  if (idleAt !== undefined)
    return `The backlog of ${nameOf(backlog)} grows${seen}, although no resource of ${group} is more than ${Math.max(1, Math.ceil(100 * idleAt))} % busy.`;
  return `The backlog of ${nameOf(backlog)} ${growthText(backlog)}${seen}: ${state ? `${state}, and ` : ''}requests arrive faster than it can serve them.`;
}

/** What a growing backlog means for the metrics, and how to learn more. */
function consequenceText({ backlog, change, runs }: Extract<SteadinessResult, { kind: 'growing' }>): string {
  if (backlog.idleAt !== undefined) return IF_HELD;
  if (backlog.isAtPeak) return AFTER_PEAK;
  const further = backlog.queueLimit === undefined ? IF_BOUNDED : ONCE_FULL;
  // This queue is not a station, so its backlog does not necessarily affect client latencies.
  if (backlog.servers === undefined) return further;
  if (backlog.isAwaited === false) return 'Successful operations do not wait for it.';
  const times =
    change === undefined
      ? 'Latencies depend on the run length.'
      : `Latencies describe only ${theseRuns(runs)}, because ${changeText(change)}.`;
  return backlog.isCertain ? times : `${times} ${further}`;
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

const nameOf = ({ group, resource, servers, isAwaited }: BacklogResult): string =>
  servers === undefined || isAwaited !== undefined ? `${group} (${resource})` : group;

const ratesOf = ({ offered_per_s, completed_per_s, isAwaited }: BacklogResult): string =>
  `${formatRate(offered_per_s)} are offered, and ${formatRate(completed_per_s)} are completed${isAwaited === undefined ? '' : ' on all nodes together'}`;

/** Describes a saturated resource, for example `all of its 96 threads are busy`. */
function busy({ resource, servers = Infinity, isThrottled }: GrowingBacklog): string {
  if (isThrottled) return 'it uses all of its CPU limit';
  const one = resource.replace(/s$/, '');
  // The number of servers is a mean if the group changes size.
  if (one !== resource && !Number.isInteger(servers)) return `all of its ${resource} are busy`;
  if (one === resource && servers > 1) return `its ${resource} is always busy on all nodes`;
  return servers === 1 ? `its ${one} is always busy` : `all of its ${formatCount(servers)} ${one}s are busy`;
}

/** A duration in seconds as on the command line, or in days if it is very long. */
const seconds = (time_s: number): string =>
  time_s < MANY_SECONDS
    ? `${formatNumber(time_s, 4).replace(/\.0+$/, '')} s`
    : formatDuration(time_s * SECOND);
