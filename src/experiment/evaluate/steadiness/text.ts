/** Builds the notes that explain why runs did not reach a steady state, and what to do about it. */

import { formatCount, formatDuration, formatNumber, formatRate } from '../../../analysis/format.js';
import type { FamilyNote } from '../../../analysis/results/notes.js';
import type { SteadinessResult } from '../../../analysis/results/result.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Backlog, Queue, Steadiness } from './types.js';

const NS_PER_S = 1e9;
const IF_BOUNDED = 'If this queue has a limit, a longer run shows what happens once it is full.';
const ONCE_FULL = 'A longer run shows what happens once the queue is full.';
const AFTER_PEAK =
  'To see how large it gets and whether it drains after the peak, simulate a whole day (see day= in daily).';
const MANY = 10_000 * NS_PER_S;

export function describeSteadiness(
  found: Steadiness,
  { duration }: Pick<Scenario, 'duration'>,
  runs: number,
): SteadinessResult {
  switch (found.kind) {
    case 'steady':
      return { kind: 'steady', text: '' };
    case 'too short': {
      const needs = found.needs / NS_PER_S;
      const [lasts, each] = runs === 1 ? ['The run lasts', 'It'] : ['Each run lasts', 'Each'];
      const { resource, group } = found.slowest;
      const text =
        `${lasts} ${seconds(duration)}, which is too short to measure steady-state latency, because the busiest ` +
        `queue (${resource} of ${group}) changes too slowly. ${each} would have to last ${seconds(found.needs)}. Use --set duration=${needs}s`;
      return { kind: 'too short', text, needs_s: needs };
    }
    case 'unclear':
      return {
        kind: 'too short',
        text: `${capitalised(unclearText(found, duration))}.`,
        needs_s: found.needs / NS_PER_S,
      };
    case 'growing': {
      const { from, to, perSecond, why } = found;
      const seen =
        perSecond > 0
          ? `, from ${formatNumber(from)} to ${formatNumber(to)} within ${formatDuration(((to - from) / perSecond) * NS_PER_S, 2)}`
          : '';
      const grows = `The backlog of ${nameOf(found)} ${growthText(found)}${seen}: ${found.allBusy ? `${busy(found)}, and ` : ''}requests arrive faster than it can serve them.`;
      if (found.isAtPeak) return { kind: 'growing', text: `${grows} ${AFTER_PEAK}` };
      // This queue is not a station, so its backlog does not necessarily affect client latencies.
      if (found.servers === Infinity) return { kind: 'growing', text: `${grows} ${IF_BOUNDED}` };
      if (found.isAwaited === false)
        return { kind: 'growing', text: `${grows} Successful operations do not wait for it.` };
      const times =
        why === undefined
          ? 'Latencies are not reported, because they depend on the run length.'
          : `Latencies describe only ${runs === 1 ? 'this run' : 'runs like these'}, because ${why}.`;
      if (found.certain) return { kind: 'growing', text: `${grows} ${times}` };
      const limit = found.queueLimit === undefined ? IF_BOUNDED : ONCE_FULL;
      return { kind: 'growing', text: `${grows} ${times} ${limit}` };
    }
    case 'changing':
      return {
        kind: 'changing',
        text: `The metrics describe ${runs === 1 ? 'this run' : 'runs like these'}, not a steady state, because ${found.why}.`,
      };
  }
}

/** Returns the reasons for failing a scenario with a growing backlog. It fails even if all expectations hold. */
export function backlogReasons(
  found: Steadiness,
  { duration }: Pick<Scenario, 'duration'>,
  note?: FamilyNote,
): readonly { readonly verdict: 'fail' | 'inconclusive'; readonly text: string }[] {
  if (found.kind === 'unclear') return [{ verdict: 'inconclusive', text: unclearText(found, duration) }];
  if (found.kind !== 'growing') return [];
  const what = note?.text ?? `the backlog of ${nameOf(found)} ${growthText(found)}`;
  return [{ verdict: 'fail', text: `${what}: ${ratesOf(found)}` }];
}

/** Finds a model family's note that explains what the growing backlog means. */
export const noteOnBacklog = (found: Steadiness, notes: readonly FamilyNote[]): FamilyNote | undefined =>
  found.kind === 'growing'
    ? notes.find(({ explains }) => explains?.group === found.of && explains.resource === found.resource)
    : undefined;

/** Describes a growing backlog that does not fail the run. */
export const exemptText = (backlog: Backlog): string =>
  `The backlog of ${nameOf(backlog)} grows by ${formatRate(backlog.perSecond)}. It does not fail the run, because the key classes that the expectations select do not wait behind it`;

/** Says how a backlog grows, as the predicate of a sentence. */
export function growthText({ isAtPeak, queueLimit }: Extract<Steadiness, { kind: 'growing' }>): string {
  if (isAtPeak) return 'keeps growing during the daily peak';
  return queueLimit === undefined
    ? 'grows without bound'
    : `grows towards its limit of ${formatCount(queueLimit)} per node`;
}

function unclearText(found: Extract<Steadiness, { kind: 'unclear' }>, duration: number): string {
  const next = `--set duration=${found.needs / NS_PER_S}s`;
  if (found.day !== undefined)
    return `the backlog of ${nameOf(found)} is ${formatNumber(found.to)} after ${seconds(duration)}, and the run ends before it has drained. To see whether it grows from day to day, simulate two days${found.day > MANY ? ', compressed with day= in daily' : `: ${next}`}`;
  const advice = found.isChanging
    ? 'To decide, let the run continue after the last fault or change of load'
    : 'To decide, use longer runs';
  return `the backlog of ${nameOf(found)} averages ${formatNumber(found.to)} near the end of the run, and may grow without bound: ${ratesOf(found)}. ${advice}: ${next}`;
}

const nameOf = ({ of, resource, servers, isAwaited }: Backlog): string =>
  servers === Infinity || isAwaited !== undefined ? `${of} (${resource})` : of;

const ratesOf = ({ offered, completed, isAwaited }: Backlog): string =>
  `${formatRate(offered)} are offered, and ${formatRate(completed)} are completed${isAwaited === undefined ? '' : ' on all nodes together'}`;

const capitalised = (text: string): string => text[0]!.toUpperCase() + text.slice(1);

/** Describes a saturated resource, for example `all of its 96 threads are busy`. */
function busy({ resource, servers }: Pick<Queue, 'resource' | 'servers'>): string {
  const one = resource.replace(/s$/, '');
  // The number of servers is a mean if the group changes size.
  if (one !== resource && !Number.isInteger(servers)) return `all of its ${resource} are busy`;
  if (one === resource && servers > 1) return `its ${resource} is always busy on all nodes`;
  return servers === 1 ? `its ${one} is always busy` : `all of its ${formatCount(servers)} ${one}s are busy`;
}

/** A duration in seconds as on the command line, or in days if it is very long. */
const seconds = (time: number): string =>
  time < MANY ? `${formatNumber(time / NS_PER_S, 4).replace(/\.0+$/, '')} s` : formatDuration(time);
