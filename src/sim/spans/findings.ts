/** The few sentences that sum up a system's run. */

import { formatDuration, formatRatio } from '../../analysis/format.js';
import { type ResourceMetrics, utilisationOf } from '../../analysis/metrics/resource.js';
import { firstOf, firstToFail, OF_CLIENTS } from '../../analysis/results/first-to-fail.js';
import type { CriticalPath, System, TimelineEvent } from '../../analysis/results/system.js';
import { greatest } from '../../kernel/collect.js';
import { MILLISECOND } from '../../kernel/time.js';

const CLIENTS_MAX = 2;
const HURT_MAX = 2;
/** A smaller share of abandoned work is not mentioned. */
const ABANDONED_MIN = 0.1;

/** `cause`: the tested cause in words, which replaces the line about the fault. */
export function findingsOf(
  { timeline, paths, nodes }: Pick<System, 'timeline' | 'paths' | 'nodes'>,
  meters: readonly ResourceMetrics[],
  cause: string | undefined,
): readonly string[] {
  const of = (...kinds: TimelineEvent['kind'][]) => timeline.filter(({ kind }) => kinds.includes(kind));
  const first = firstToFail(timeline);
  const triggers = of('fault', 'load');
  const suspects = triggers.filter(({ incidental }) => !incidental);
  const struck = suspects.findLast(({ time_s }) => time_s <= (first?.time_s ?? 0)) ?? suspects[0];
  const hurt = OF_CLIENTS.flatMap((kind) => of(kind));
  const worst = hurt
    .toSorted((a, b) => Number(a.incidental ?? false) - Number(b.incidental ?? false))
    .slice(0, HURT_MAX);
  const isAwaited = (place: string) => paths.some(({ hops }) => hops.some(({ at }) => at === place));
  const backlog = firstOf(timeline, ['backlog']) ?? of('backlog')[0];
  // A busy resource explains a backlog, or what clients see after the trigger, even if no expectation fails.
  const explains = ({ at, time_s }: TimelineEvent) =>
    (backlog !== undefined && !backlog.incidental) ||
    (hurt.length > 0 && isAwaited(at) && time_s > (struck?.time_s ?? 0));
  const filled = firstOf(timeline, ['full']) ?? of('full').find(explains);
  const consequences = [filled, backlog, firstOf(timeline, ['breaker']), ...worst];
  const wasteful = greatest(nodes, (node) => node.abandoned * node.working_ms * node.rate_per_s);
  const whole = paths.filter(({ operation }) => operation === 'all');
  const clients = [...new Set(whole.map(({ client }) => client))].slice(0, CLIENTS_MAX);
  const when = ({ time_s }: TimelineEvent) => `${Number(time_s.toFixed(2))} s`;
  return [
    cause,
    struck &&
      (cause === undefined || struck.kind === 'load') &&
      `${struck.text}${triggers.length > 1 ? ` It is one of ${triggers.length} faults and peaks.` : ''}`,
    first ? `First to give, at ${when(first)}: ${first.text}` : busiest(nodes, meters),
    ...timeline
      .filter((event) => event !== first && consequences.includes(event))
      .map((event) => `From ${when(event)}: ${event.text}`),
    of('unnoticed')[0]?.text,
    of('recovered', 'not recovered')[0]?.text,
    wasteful &&
      wasteful.abandoned >= ABANDONED_MIN &&
      `${formatRatio(wasteful.abandoned, 2)} of the work of ${wasteful.name} is for callers that no longer wait.`,
    ...clients.map((name) =>
      whole
        .filter(({ client }) => client === name)
        .map(pathText)
        .join(' '),
    ),
  ].filter((text) => typeof text === 'string');
}

/** The resource that is closest to running out, on any single node. */
function busiest(groups: System['nodes'], meters: readonly ResourceMetrics[]): string | undefined {
  const nodes = groups.flatMap((group) => (group.count > 1 ? group.members : [group]));
  const all = nodes.flatMap(({ name: at, resources }) => resources.map((each) => ({ ...each, at })));
  const metered = meters.flatMap((meter) => {
    const utilisation = utilisationOf(meter);
    return utilisation === undefined ? [] : { name: meter.name, at: meter.group, utilisation };
  });
  const most = greatest([...all, ...metered], ({ utilisation }) => utilisation);
  return most && `The busiest resource: ${most.name} at ${most.at}, ${formatRatio(most.utilisation, 2)}.`;
}

function pathText({ client, among, mean_ms, hops: [longest] }: CriticalPath): string {
  const time = formatDuration(mean_ms * MILLISECOND);
  const most =
    longest === undefined ? '' : `; ${formatRatio(longest.mean_ms / mean_ms, 2)} is ${longest.hop}`;
  if (among === 'all') return `Operations of ${client} take ${time} on average${most}.`;
  return among === 'slowest'
    ? `The slowest 1 % of the answered take ${time}${most}.`
    : `The unanswered end after ${time}${most}.`;
}
