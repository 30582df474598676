/** Advises on retries that add to an overload, and on callers that fill up because a fault makes their calls fail. */
import { edgeName } from '../../src/analysis/format.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import type { TimelineEvent } from '../../src/analysis/results/system.js';
import { sumOf } from '../../src/kernel/collect.js';
import { saturatedIn } from './capacity-advice.js';
import { meanDuring, reachedOver, usagesDuring } from './run-saturation.js';

/** A saturation that lasts less than this share of the time in which calls fail does not explain their failure. */
const BRIEF = 0.5;
/** Retries that go on for this long after the failing calls have ended sustain an overload of their own. */
const OUTLASTS_S = 2;

const lengthOf = ({ time_s, until_s = Infinity }: TimelineEvent) => until_s - time_s;

/** Finds the edge whose calls fail because of the fault that is the cause, if only its callers are saturated. */
export function edgeBrokenByFault({ result, diagram }: ReportData): { from: string; to: string } | undefined {
  const { timeline = [], edges = [] } = result.system ?? {};
  const hit = (diagram?.faults ?? [])
    .flatMap(({ isCause, nodes }) => (isCause ? nodes : []))
    .map((node) => node.split('/')[0]);
  const saturations = timeline.filter(({ kind }) => kind === 'full' || kind === 'backlog');
  if (saturations.length === 0) return undefined;
  return edges.find((edge) => {
    const failing = timeline.filter(({ kind, at }) => kind === 'failing' && at === edgeName(edge));
    if (failing.length === 0 || !hit.includes(edge.to)) return false;
    // A pool belongs to the caller of its edge.
    const isOfCaller = ({ at }: TimelineEvent) =>
      reachedOver(edges, edges.find((each) => edgeName(each) === at)?.from ?? at).has(edge.from) &&
      at !== edge.to;
    const others = saturations.filter((each) => !isOfCaller(each));
    const end = (failing.at(-1)!.until_s ?? Infinity) + OUTLASTS_S;
    const isStorm = timeline.some(
      ({ kind, at, until_s = Infinity }) => kind === 'retries' && at !== edgeName(edge) && until_s > end,
    );
    return !isStorm && sumOf(others, lengthOf) < BRIEF * sumOf(failing, lengthOf);
  });
}

/** Suggests the protections that the retrying edge lacks, unless the overload exists without the retries. */
export function retryAdvice(data: ReportData, full: TimelineEvent): string | undefined {
  const { system, resources } = data.result;
  const { timeline = [], edges = [] } = system ?? {};
  const retries = timeline.find((event) => event.kind === 'retries');
  if (retries === undefined || areSiblings(retries.at, full.at, edges) || overloadsWithoutRetries(data, full))
    return undefined;
  const isRetrying = (edge: { from: string; to: string }) => edgeName(edge) === retries.at;
  const missing = [
    ...(data.diagram?.edges.find(isRetrying)?.hasBudget ? [] : ['a retry budget']),
    ...((edges.find(isRetrying)?.breakerOpen_s ?? null) === null ? ['a circuit breaker'] : []),
  ];
  const isLimited = resources?.some((each) => each.group === full.at && each.rejected_per_s > 0);
  return `Retries on ${retries.at} add to the overload. Try ${missing.join(' or ') || 'fewer attempts'} there, or ${isLimited ? 'add capacity to' : 'limit the queue of'} ${full.at}`;
}

/** Retries on one edge do not load the pool of another edge from the same caller. */
function areSiblings(a: string, b: string, edges: readonly { from: string; to: string }[]): boolean {
  const [first, second] = [a, b].map((name) => edges.find((edge) => edgeName(edge) === name));
  return first !== undefined && first !== second && first.from === second?.from;
}

/**
 * Whether first attempts alone offer more than the saturated resource can complete, on average over its saturation.
 * A fault changes the capacity during the run, so the means of the run do not decide this if a fault is the cause.
 */
function overloadsWithoutRetries(data: ReportData, full: TimelineEvent): boolean {
  const { result, diagram } = data;
  const { name } = saturatedIn(usagesDuring(data, full), full.at) ?? {};
  const resource = result.resources?.find((each) => each.group === full.at && each.resource === name);
  if (diagram === undefined || !resource?.utilisation || result.cause?.faults.length) return false;
  const retrying = diagram.edges.filter(
    ({ to, retries_per_s }) => retries_per_s > 0 && reachedOver(diagram.edges, to).has(full.at),
  );
  if (retrying.length === 0) return false;
  // Retries multiply along a path. For parallel paths the product is too small, which leaves the retries as suspects.
  const firstShare = retrying.reduce(
    (share, { rate_per_s, retries_per_s }) => (share * rate_per_s) / (rate_per_s + retries_per_s),
    1,
  );
  const growth = Math.min(
    ...retrying.map(
      ({ rates_per_s, rate_per_s }) => (meanDuring(rates_per_s, full, diagram) ?? rate_per_s) / rate_per_s,
    ),
  );
  return resource.offered_per_s * firstShare * growth > resource.completed_per_s / resource.utilisation;
}
