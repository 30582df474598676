/**
 * Selects the focus of a run: the period, the resource and the node that its finding is about. The overview describes
 * the focus, and the system diagram and the utilisation chart draw it, so that they agree.
 */

import { edgeName, formatRatio } from '../../src/analysis/format.js';
import type { Span } from '../../src/analysis/results/chart.js';
import type { Diagram, DiagramResource } from '../../src/analysis/results/diagram.js';
import { OF_CLIENTS } from '../../src/analysis/results/event-kinds.js';
import type { ReportData, Result } from '../../src/analysis/results/result.js';
import type { TimelineEvent } from '../../src/analysis/results/system.js';
import { sumOf } from '../../src/kernel/collect.js';
import { isBottleneck, placeOfFactor } from '../advice-text.js';
import { isViolation } from './expectation.js';
import { counted, joinedRange, seconds } from './text.js';

/** A place delays the slowest operations if they spend this share of their time there. */
const AWAITED_MIN = 0.1;
/** Nodes count as unevenly loaded if their utilisations differ by this much. */
const UNEVEN_MIN = 0.15;

/** A resource, with the values that the finding states. */
export interface Subject extends NonNullable<TimelineEvent['usage']> {
  readonly group: string;
  readonly resource: string;
}

export interface Focus {
  /** Absent if the finding is about the whole run. */
  readonly period?: Span;
  readonly subject?: Subject;
  /** What happens to the clients in the period, if the finding is not about a resource. */
  readonly impact?: string;
}

/**
 * The saturations that the overview reports, most relevant first. If a cause is confirmed, they are those of the
 * bottleneck, or those for which clients wait because of slow work.
 */
export function saturationsOf(result: Result): readonly TimelineEvent[] {
  const all = result.system?.timeline.filter(({ kind }) => kind === 'full' || kind === 'backlog') ?? [];
  const [cause] = result.diagnosis?.causes ?? [];
  if (cause === undefined) return [...awaitedAmong(all, result), ...all];
  if (!isBottleneck(cause))
    return cause.every(({ role }) => role === 'work') ? awaitedAmong(all, result) : [];
  return all.filter(({ at, resource }) =>
    cause.some((factor) => placeOfFactor(factor) === at && (factor.resource ?? resource) === resource),
  );
}

/** The worst effect on clients. It is dated by the intended arrival of the operations, as their latency is. */
export function impactOf({ system }: Result): TimelineEvent | undefined {
  const [worst] = OF_CLIENTS.flatMap((kind) => system?.timeline.find((event) => event.kind === kind) ?? []);
  return worst && { ...worst, ...worst.arrivals };
}

/**
 * The focus is the reported saturation, or else the effect on clients, or else the window that violates a bound, or else
 * the busiest node of an unevenly loaded group.
 */
export function focusOf(data: ReportData): Focus | undefined {
  const { result, detail, diagram, windows = [] } = data;
  // Load does not explain a violation of correctness.
  if (diagram === undefined || (result.verdict === 'fail' && isViolation(data))) return undefined;
  const event = saturationsOf(result)[0] ?? impactOf(result);
  if (event === undefined) {
    const failed = windows.find(
      ({ text, seed }) => text === detail.failure?.expectation && seed === detail.seed,
    );
    return failed ? { period: failed.worst } : busiestNodeOf(result, diagram);
  }
  const { at, resource, usage, text, time_s, until_s = detail.duration_s } = event;
  // The timeline dates an event of the warm-up to the end of the warm-up, which may be later than its end.
  if (until_s <= time_s) return undefined;
  const period = [time_s, until_s] as const;
  if (resource === undefined) return { period, impact: text };
  const group = diagram.edges.find((edge) => edgeName(edge) === at)?.from ?? at;
  return { period, subject: { group, resource, ...usage } };
}

function busiestNodeOf({ resources: [busiest] = [] }: Result, diagram: Diagram): Focus | undefined {
  if (busiest?.node === undefined) return undefined;
  const { group, resource, node } = busiest;
  // The busiest node may differ between runs, and a run that was not traced has no values for single nodes.
  const isKnown = resourceIn(diagram, busiest)?.members?.some((member) => member.node === node);
  return isKnown ? { subject: { group, resource, node } } : undefined;
}

export const resourceIn = ({ groups }: Diagram, { group, resource }: Pick<Subject, 'group' | 'resource'>) =>
  groups.find(({ name }) => name === group)?.resources.find(({ name }) => name === resource);

/** The saturations that delay the clients, unless only a bound on something else has failed. */
function awaitedAmong(saturations: readonly TimelineEvent[], { system, expectations }: Result) {
  const failed = expectations.filter(({ verdict }) => verdict === 'fail').map(({ metric }) => metric?.row.of);
  const places = (system?.paths ?? [])
    .filter(({ among, client }) => among !== 'all' && (failed.length === 0 || failed.includes(client)))
    .flatMap(({ hops, mean_ms }) =>
      hops.filter((hop) => hop.mean_ms >= AWAITED_MIN * mean_ms).map(({ at }) => at),
    );
  return saturations.filter(({ at }) => places.includes(at));
}

/** The range of time windows that matches a period most closely. Its end is exclusive, and it is never empty. */
export function windowsDuring({ step_s }: Diagram, [from, to]: Span): Span {
  const first = Math.round(from / step_s);
  const end = Math.round(to / step_s);
  const middle = Math.floor((from + to) / 2 / step_s);
  return first < end ? [first, end] : [middle, middle + 1];
}

export function meanIn(values: readonly number[], windows: Span): number {
  const within = values.slice(...windows);
  return sumOf(within) / Math.max(1, within.length);
}

/** The busiest and the least busy node in these windows, if they differ markedly. */
export function extremesOf({ members = [] }: DiagramResource, windows: Span) {
  const sorted = members
    .map((member) => ({ ...member, utilisation: meanIn(member.utilisations, windows) }))
    .sort((a, b) => b.utilisation - a.utilisation);
  const most = sorted[0];
  const least = sorted.at(-1);
  return most && least && most.utilisation - least.utilisation >= UNEVEN_MIN ? { most, least } : undefined;
}

/** Formats a period, as in `from 15 to 19.2 s`. */
export const periodText = ([from, to]: Span): string =>
  `from ${joinedRange(seconds(from, to - from < 0.1 ? 3 : 1), seconds(to, to - from < 0.1 ? 3 : 1))}`;

/** States the finding about a resource, as in `utilisation of the cores of db/3 is 99 % from 15 to 19 s`. */
export function subjectText({ group, node = group, resource, utilisation, queueMax }: Subject, period: Span) {
  const name = `the ${resource} of ${node}`;
  const when = periodText(period);
  if (utilisation !== undefined)
    return `utilisation of ${name} is ${formatRatio(utilisation, 2)} ${when}${queueMax ? `, with up to ${counted(queueMax)} waiting` : ''}`;
  return queueMax
    ? `up to ${counted(queueMax)} items wait at ${name} ${when}`
    : `the limit for ${name} is reached ${when}`;
}
