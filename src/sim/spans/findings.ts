/** The few sentences that sum up a system's run. */

import { formatDuration, formatRatio } from '../../analysis/format.js';
import { firstToGive, OF_CLIENTS } from '../../analysis/results/first-to-give.js';
import type { CriticalPath, StoryEvent, System } from '../../analysis/results/system.js';
import { greatest } from '../../kernel/collect.js';
import { MILLISECOND } from '../../kernel/time.js';

const CLIENTS_MAX = 2;
const HURT_MAX = 2;
/** A smaller share of abandoned work is not mentioned. */
const ABANDONED_MIN = 0.1;

export function findingsOf({
  story,
  paths,
  nodes,
}: Pick<System, 'story' | 'paths' | 'nodes'>): readonly string[] {
  const of = (...kinds: StoryEvent['kind'][]) => story.filter(({ kind }) => kinds.includes(kind));
  const first = firstToGive(story);
  const triggers = of('fault', 'load');
  const struck = triggers.findLast(({ time_s }) => time_s <= (first?.time_s ?? 0)) ?? triggers[0];
  const worst = OF_CLIENTS.flatMap((kind) => of(kind)).slice(0, HURT_MAX);
  const consequences = [of('full')[0], of('breaker')[0], ...worst];
  const wasteful = greatest(nodes, (node) => node.abandoned * node.working_ms * node.rate_per_s);
  const whole = paths.filter(({ operation }) => operation === 'all');
  const clients = [...new Set(whole.map(({ client }) => client))].slice(0, CLIENTS_MAX);
  const when = ({ time_s }: StoryEvent) => `${Number(time_s.toFixed(2))} s`;
  return [
    struck &&
      `${struck.text}${triggers.length > 1 ? ` It is one of ${triggers.length} faults and peaks.` : ''}`,
    first ? `First to give, at ${when(first)}: ${first.text}` : busiest(nodes),
    ...story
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
function busiest(groups: System['nodes']): string | undefined {
  const nodes = groups.flatMap((group) => (group.count > 1 ? group.members : [group]));
  const all = nodes.flatMap(({ name: at, resources }) => resources.map((each) => ({ ...each, at })));
  const most = greatest(all, ({ utilisation }) => utilisation);
  return (
    most && `The busiest resource of a node: ${most.name} of ${most.at}, ${formatRatio(most.utilisation, 2)}.`
  );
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
