/** Describes the symptoms of node groups, edges and clients. */

import {
  formatCount,
  formatDuration,
  formatNumber,
  formatRate,
  formatRatio,
} from '../../../analysis/format.js';
import type { ResourceMetrics } from '../../../analysis/metrics/resource.js';
import type { TimelineEvent } from '../../../analysis/results/system.js';
import { greatest, groupedBy } from '../../../kernel/collect.js';
import { firstFew } from '../../../kernel/text.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import type { Gauge } from '../gauge.js';
import type { EdgeRecord, GroupRecord } from '../ledger.js';
import type { ClientRecord } from '../operations.js';
import { type Period, ratio, type Series } from '../series.js';
import { nameOf, ratesOf } from './backlogs.js';
import type { Detector } from './detector.js';
import { type Episode, summaryOf } from './episodes.js';

export interface Symptom
  extends Pick<TimelineEvent, 'kind' | 'at' | 'text' | 'resource' | 'nodes'>,
    Pick<Episode, 'from' | 'to'> {}

/** A resource that is full for less than this share of an episode is saturated only intermittently. */
const MOSTLY = 0.5;
/** The demand for connections clearly exceeds a pool if it is this many times the size of the pool. */
const EXCESS_MIN = 1.1;
/** The number of further failing operations that a text names. */
const OTHERS_MAX = 2;

const percent = (share: number) => formatRatio(share, 2);

const symptomsOf = (
  kind: Symptom['kind'],
  at: string,
  episodes: readonly Episode[],
  text: (episode: Episode) => string,
): Symptom[] =>
  episodes.map((episode) => ({ kind, at, text: text(episode), from: episode.from, to: episode.to }));

/** Returns the symptoms of a node group. `queue` is the queue from which the group gets its requests, if there is one. */
export function groupSymptoms(
  group: GroupRecord,
  detector: Detector,
  queue: ResourceMetrics | undefined,
  { step, ...period }: Period & { readonly step: Duration },
): Symptom[] {
  const inFront = (episode: Episode) =>
    queue && ` They come from ${nameOf(queue)}. ${ratesOf(queue, step, period, episode)}`;
  const { name, working, resources } = group;
  const why = (episode: Episode, nodes: number, gauge: Gauge) => {
    if (!gauge.servesRequests) return inFront(episode) ?? '';
    // If only some nodes are saturated, the group's averages do not explain the saturation.
    const isLocal = nodes < resources.filter((each) => each.name === gauge.name).length;
    return whyBusy(group, isLocal ? gauge.node : undefined, episode, detector, inFront(episode));
  };
  return [
    ...symptomsOf(
      'slow',
      name,
      detector.slow(working),
      (episode) => `${name} slows down. Its work per request takes ${longer(working, episode, detector)}.`,
    ),
    ...[...groupedBy(resources, (gauge) => gauge.name).values()].flatMap((gauges) =>
      filled(name, gauges, detector, why),
    ),
  ];
}

export function edgeSymptoms(edge: EdgeRecord, detector: Detector): Symptom[] {
  const { name, failing, retrying, pools, breakers } = edge;
  const open = detector.merged(breakers.flatMap(({ full }) => detector.above(full, 0, 0)));
  const closed = breakers.length > 0 && open.length === 0 ? ' The breaker never opens.' : '';
  return [
    ...filled(name, pools, detector, (episode, nodes) => whyEmpty(edge, episode, nodes, detector)),
    ...symptomsOf(
      'failing',
      name,
      detector.frequent(failing),
      (episode) => share(failing, episode, `the attempts on ${name} fail`) + closed,
    ),
    ...symptomsOf(
      'retries',
      name,
      detector.frequent(retrying),
      (episode) => `${percent(summaryOf(retrying, episode).mean)} of the attempts on ${name} are retries.`,
    ),
    ...symptomsOf('breaker', name, open, (episode) => {
      const shares = breakers.map(({ full }) => summaryOf(full, episode).mean).filter((mean) => mean > 0);
      const where = breakers.length > 1 ? ` (${shares.length} of ${breakers.length} breakers)` : '';
      return `The circuit breaker on ${name} opens${where}. It is open ${percent(Math.max(...shares))} of the time.`;
    }),
  ];
}

export function clientSymptoms({ client, operations }: ClientRecord, detector: Detector): Symptom[] {
  const all = [...operations.values()];
  const failures = all.flatMap((of) => detector.frequent(of.failing).map((episode) => ({ of, episode })));
  const first = greatest(failures, ({ episode }) => -episode.from)?.episode;
  // The summary of a run shows only the first failure, so that one also names the other operations that fail.
  const others = (operation: string, episode: Episode) => {
    const failing = failures.filter(
      (each) => each.episode.from < episode.to && each.of.operation !== operation,
    );
    const shares = [...new Set(failing.map(({ of }) => of))].map(
      (of) => `${of.operation} (${percent(summaryOf(of.failing, episode).mean)})`,
    );
    return episode === first && shares.length > 0 ? ` Also failing: ${firstFew(shares, OTHERS_MAX)}.` : '';
  };
  return all.flatMap(({ operation, failing, degraded, latency }) => {
    const subject = `operations of ${operations.size > 1 ? `${client}.${operation}` : client}`;
    return [
      ...failures
        .filter(({ of }) => of.operation === operation)
        .map(({ episode }): Symptom => {
          const text = share(failing, episode, `the ${subject} fail`) + others(operation, episode);
          const { from, to } = episode;
          return { kind: 'failed', at: client, text, from, to };
        }),
      ...symptomsOf('degraded', client, detector.frequent(degraded), (episode) =>
        share(degraded, episode, `the ${subject} receive a fallback response`),
      ),
      ...symptomsOf('delayed', client, detector.slow(latency), (episode) => {
        const { cause, causeShare } = summaryOf(latency, episode);
        return `The ${subject} take ${longer(latency, episode, detector)} (largest part: ${cause}, ${percent(causeShare)}).`;
      }),
    ];
  });
}

/** Describes each period in which a resource was saturated on any node, using the metrics of the busiest node. */
function filled(
  at: string,
  gauges: readonly Gauge[],
  detector: Detector,
  why: (episode: Episode, nodes: number, busiest: Gauge) => string,
) {
  const each = gauges.map((gauge) => ({ gauge, episodes: detector.full(gauge) }));
  const fullIn = (episode: Episode) =>
    each.filter(({ episodes }) => episodes.some(({ from, to }) => from < episode.to && to > episode.from));
  const text = (episode: Episode) => {
    const hit = fullIn(episode)
      .map(({ gauge }) => ({ gauge, ...summaryOf(gauge.full, episode) }))
      .sort((a, b) => b.mean - a.mean);
    const { gauge, peak, peakWindow, mean: overall, weight } = hit[0]!;
    const start = episode.first * gauge.full.width;
    const down = gauge.downtime(start, start + weight);
    const mean = down > 0 ? ratio(overall * weight, weight - down) : overall;
    const others = hit.length > 1 ? ` and ${hit.length - 1} more` : '';
    const where =
      gauges.length === 1
        ? ''
        : hit.length === gauges.length
          ? ' on every node'
          : ` on ${gauge.node}${others}`;
    if (gauge.sizes !== undefined) {
      const size = formatNumber(summaryOf(gauge.sizes, episode).mean || gauge.size);
      return `The adaptive limit of ${at} is reached${where} ${percent(mean)} of the time. The limit is ${size} on average.`;
    }
    // If the text mentions nodes, add "per node". Otherwise "one" and "both" would seem to count the nodes.
    const all =
      gauge.size === 1
        ? `${where === '' ? 'there is only one' : 'there is one per node'}, and it is`
        : gauge.size === 2
          ? `${where === '' ? '' : 'there are two per node, and '}both are`
          : `all ${formatCount(gauge.size)} are`;
    // Look for the cause only while the queue grows, because the cause may be gone by the time it drains.
    const growing = { ...episode, last: Math.min(episode.last, Math.max(peakWindow, episode.first + 10)) };
    const queue = peak > 0 ? `, with up to ${formatCount(peak)} waiting` : '';
    // An episode can join several periods of saturation, with spare capacity between them.
    const often = mean < MOSTLY ? ' intermittently' : '';
    const isPlural = gauge.name.endsWith('s');
    const what =
      gauge.size === 1 && !isPlural
        ? `The ${gauge.name} of ${at} is saturated${often}${where}: it is busy`
        : gauge.size === 0
          ? `Requests queue at ${at}${where}`
          : `The ${gauge.name} of ${at} ${isPlural ? 'are' : 'is'} exhausted${often}${where}: ${all} in use`;
    return `${what} ${percent(mean)} of the time${down > 0 ? ' that the node is up' : ''}${queue}.${why(growing, hit.length, gauge)}`;
  };
  return detector.merged(each.flatMap(({ episodes }) => episodes)).map((episode): Symptom => {
    const { from, to } = episode;
    return {
      kind: 'full',
      at,
      from,
      to,
      text: text(episode),
      nodes: fullIn(episode).length,
      resource: gauges[0]!.resource,
    };
  });
}

/**
 * Describes the requests at `node`, or else at the whole group. `inFront` describes the queue that feeds the group. The
 * queue's rates are reported instead of the group's arrival rate, because the group itself limits that rate.
 */
function whyBusy(
  group: GroupRecord,
  node: string | undefined,
  episode: Episode,
  detector: Detector,
  inFront: string | undefined,
) {
  const own = node === undefined ? undefined : group.byNode.get(node);
  const { arriving, working, abandoned } = own ?? group;
  const subject = own === undefined ? 'Requests' : `On ${node}, requests`;
  const { rate } = summaryOf(arriving, episode);
  const usual = detector.usual(arriving)?.rate ?? rate;
  const { cause, causeShare, mean } = summaryOf(working, episode);
  const callee = [...group.edges.values()].find(({ name }) => name === cause)?.to;
  const wasted = summaryOf(abandoned, episode).mean;
  const instead = rate > 1.2 * usual ? ` instead of ${formatRate(usual * SECOND)}` : '';
  const work = mean > 0 ? `take ${formatDuration(mean)} of work each` : '';
  const use = callee === undefined ? work : `spend ${percent(causeShare)} of their time calling ${callee}`;
  const and = use && (callee === undefined ? ' and ' : ' and, once started, ');
  const waste =
    wasted < 0.1 ? '' : ` ${percent(wasted)} of them are processed after their caller has stopped waiting.`;
  if (inFront !== undefined) return ` ${subject} ${use || 'wait'}.${waste}${inFront}`;
  return ` ${subject} arrive at ${formatRate(rate * SECOND)}${instead}${and}${use}.${waste}`;
}

/** States how many connections are needed, by Little's law. `empty` is the number of exhausted pools. */
function whyEmpty(
  { holding, retrying, pools }: EdgeRecord,
  episode: Episode,
  empty: number,
  detector: Detector,
) {
  const range = detector.duringTrigger(holding, episode);
  const { mean, weight } = summaryOf(holding, range);
  if (weight === 0) return ' No call releases its connection.';
  // Use at least the baseline call rate. An exhausted pool slows its callers, which hides the real demand.
  const seen = summaryOf(retrying, range).rate;
  const rate = Math.max(seen, detector.usual(retrying)?.rate ?? 0);
  const holds = ` A call holds a connection for ${formatDuration(mean)}`;
  const { size } = pools[0]!;
  // Without an excess, the pool itself sets the rate, and the demand is unknown.
  if (rate * mean < EXCESS_MIN * size * empty)
    return `${holds}, so ${pools.length > 1 ? 'each' : 'the'} pool allows at most ${formatRate((size * SECOND) / mean)}.`;
  const calls = `${rate > seen ? 'the usual rate of ' : ''}${formatRate(rate * SECOND)}`;
  const needed =
    empty < pools.length
      ? `${formatNumber(rate * mean)} in all pools together`
      : `${formatNumber((rate * mean) / empty)}${empty > 1 ? ' in each pool' : ''}`;
  return `${holds}. At ${calls}, the mean number of connections needed is ${needed}.`;
}

/** Describes a failure rate in a sentence such as `12 % of the attempts on a → b fail: timeout.` */
function share(series: Series, episode: Episode, what: string): string {
  const { mean, cause, causeShare, firstCause } = summaryOf(series, episode);
  if (firstCause !== cause)
    return `${percent(mean)} of ${what}. The first error is ${firstCause}, and the most common is ${cause}.`;
  return `${percent(mean)} of ${what}${causeShare < 0.95 ? ', most often' : ''}: ${cause}.`;
}

const longer = (series: Series, episode: Episode, detector: Detector): string =>
  `${formatDuration(summaryOf(series, episode).mean)} on average instead of ${formatDuration(detector.usual(series)!.mean)}`;
