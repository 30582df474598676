/** Describes the state of a run at one instant: the node concerned, its leader, garbage collection, and active faults. */

import { formatDuration, formatInstant } from '../../../analysis/format.js';
import { IN_CHARGE } from '../../../analysis/results/roles.js';
import type { FaultRecord, GcPause, RunRecord, SeriesPoint } from '../../../analysis/run-record.js';
import { greatest } from '../../../kernel/collect.js';
import { firstFew, listed } from '../../../kernel/text.js';
import type { Instant } from '../../../kernel/time.js';
import { aftermath, briefText } from './lasting-effects.js';

const FAULTS_REPORTED_MAX = 3;
const NODES_REPORTED_MAX = 4;

/**
 * Describes the state of the run around `node`, in sentences. The text is empty if the run has no series, pauses or faults.
 *
 * @param since the start of the operation that ends at `at`; a fault counts as active if it overlaps that operation
 */
export function circumstances(
  { series, faults, pauses = [] }: Pick<RunRecord, 'series' | 'faults' | 'pauses'>,
  at: Instant,
  node: string | undefined,
  since: Instant = at,
): string {
  const held = valuesAt(series, at);
  const own = held.filter((point) => point.node === node);
  // A node without a role, such as a load balancer, tracks only gauges. These explain nothing while they are as at the start.
  const hasRole = own.some(({ value }) => typeof value === 'string');
  const initial = valuesAt(series, 0).filter((point) => point.node === node);
  const isAsAtStart = (point: SeriesPoint) =>
    initial.some((first) => first.series === point.series && first.value === point.value);
  const states = own.filter((point) => hasRole || !isAsAtStart(point)).map(stateText);
  // Ignore the role of a node that is alone in its group.
  const groups = Map.groupBy(new Set(series.map((point) => point.node)), groupOf);
  const roles = held.filter((point) => groups.get(groupOf(point.node))!.length > 1);
  const leaders = roles.filter(({ value }) => IN_CHARGE.includes(String(value)));
  const sentences = [
    node === undefined || states.length === 0 ? '' : `At ${formatInstant(at)} ${node} had ${listed(states)}.`,
    leaders.length === 0
      ? roles.some(({ value }) => typeof value === 'string')
        ? 'No node considered itself leader at that time.'
        : ''
      : `${leaders.map((point) => `${point.node} was ${point.value} (since ${formatInstant(point.at)})`).join(', ')}.`,
    pauseSentence(pauses, at),
    faultSentences(faults, since, at, node),
  ];
  return sentences.filter((sentence) => sentence !== '').join(' ');
}

/** Names the longest pause that is in progress, or that ended less than its own length ago. */
function pauseSentence(pauses: readonly GcPause[], at: Instant): string {
  const near = pauses.filter(({ from, to }) => from <= at && at - to <= to - from);
  const pause = greatest(near, ({ from, to }) => to - from);
  if (pause === undefined) return '';
  return `Garbage collection stopped ${pause.node} for ${formatDuration(pause.to - pause.from)}, from ${formatInstant(pause.from)}.`;
}

/** Only a singular noun can stand before its value, as in `term 2`. */
const stateText = ({ series, value }: SeriesPoint): string =>
  /\W|s$/.test(series) ? `the value ${value} for "${series}"` : `${series} ${value}`;

const groupOf = (node: string) => node.split('/')[0];

/** The current value of each series. */
function valuesAt(series: readonly SeriesPoint[], at: Instant): readonly SeriesPoint[] {
  const held = new Map<string, SeriesPoint>();
  for (const point of series) {
    if (point.at > at) continue;
    const key = JSON.stringify([point.node, point.series]);
    // If a series is set to its current value again, keep the time at which that value was first set.
    if (held.get(key)?.value !== point.value) held.set(key, point);
  }
  return [...held.values()];
}

function faultSentences(
  faults: readonly FaultRecord[],
  since: Instant,
  at: Instant,
  node: string | undefined,
): string {
  if (faults.length === 0) return '';
  const injected = faults.filter(
    ({ from, nodes, affected }) => from <= at && (nodes.length > 0 || affected > 0),
  );
  const active = injected
    .filter(({ to }) => since <= to)
    .sort((a, b) => Number(a.incidental ?? false) - Number(b.incidental ?? false));
  const { text: left, lastNamed } = aftermath(faults, at, node);
  if (active.length > 0) {
    const shown = active.slice(0, FAULTS_REPORTED_MAX).map((fault) => named(fault, node));
    const more = active.length - shown.length;
    const title = active.every(({ to }) => at <= to) ? 'Active faults' : 'Faults during the operation';
    return `${title}: ${shown.join('; ')}${more > 0 ? `; and ${more} more` : ''}.${left === '' ? '' : ` ${left}`}`;
  }
  const before = injected.toSorted((a, b) => b.to - a.to)[0];
  if (before === undefined) return 'No fault had been injected yet.';
  const last = named(before, node);
  const over = `${before.from === before.to ? 'was injected' : 'had ended'} at ${formatInstant(before.to)}`;
  if (lastNamed === before) return `${left} That fault${hit(before, node)} ${over}.`;
  if (left !== '') return `${left} The last fault, ${last}, ${over}.`;
  return `No fault was active at that time. The last fault, ${last}, ${over}.`;
}

const named = (fault: FaultRecord, node: string | undefined): string =>
  `${briefText(fault)}${fault.incidental ? ' (not the cause)' : hit(fault, node)}`;

/** Lists the nodes that a fault affected, with `node` first. */
function hit({ nodes }: FaultRecord, node: string | undefined): string {
  if (nodes.length === 0) return '';
  const ordered =
    node !== undefined && nodes.includes(node) ? [node, ...nodes.filter((it) => it !== node)] : nodes;
  return ` (hit ${firstFew(ordered, NODES_REPORTED_MAX)})`;
}
