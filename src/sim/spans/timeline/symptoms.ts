/** Describes the symptoms of node groups, edges and clients. */

import { formatCount, formatDuration, formatNumber, formatRatio } from '../../../analysis/format.js';
import { killsText } from '../../../analysis/pod-text.js';
import type { PodUse } from '../../../analysis/results/pods.js';
import type { TimelineEvent } from '../../../analysis/results/system.js';
import { greatest, groupedBy, sumOf } from '../../../kernel/collect.js';
import { firstFew } from '../../../kernel/text.js';
import { SECOND } from '../../../kernel/time.js';
import type { Gauge } from '../gauge.js';
import type { EdgeRecord, GroupRecord } from '../ledger.js';
import type { ClientRecord } from '../operations.js';
import { ratio, type Series } from '../series.js';
import type { Detector } from './detector.js';
import { type Episode, type Range, summaryOf } from './episodes.js';

export interface Symptom
  extends Pick<TimelineEvent, 'kind' | 'at' | 'text' | 'resource' | 'nodes' | 'usage'>,
    Omit<Episode, keyof Range> {}

/** A text gives the share of the time in which a resource is full, unless that share and its utilisation reach these values. */
const MOSTLY = 0.5;
const UTILISATION_MIN = 0.95;
/** The number of further failing operations that a text names. */
const OTHERS_MAX = 2;

const percent = (share: number) => formatRatio(share, 2);

const symptomsOf = (
  kind: Symptom['kind'],
  at: string,
  episodes: readonly Episode[],
  text: (episode: Episode) => string,
): Symptom[] => episodes.map((episode) => ({ ...episode, kind, at, text: text(episode) }));

export function groupSymptoms({ name, working, resources }: GroupRecord, detector: Detector): Symptom[] {
  return [
    ...symptomsOf(
      'slow',
      name,
      detector.slow(working),
      (episode) => `${name} slows down. Its work per request takes ${longer(working, episode, detector)}.`,
    ),
    ...[...groupedBy(resources, (gauge) => gauge.name).values()].flatMap((gauges) =>
      filled(name, gauges, detector),
    ),
  ];
}

/** The period from the first kill of a group to the end of the last back-off. */
export function killSymptoms(use: PodUse): Symptom[] {
  const { group, kills, killCount } = use;
  if (killCount === 0) return [];
  const last =
    killCount > kills.length ? Infinity : Math.max(...kills.map((each) => each.time_s + each.backOff_s));
  const from = Math.round(kills[0]!.time_s * SECOND);
  const to = Math.round(last * SECOND);
  return [{ kind: 'killed', at: group, text: killsText(use), from, to }];
}

export function edgeSymptoms(edge: EdgeRecord, detector: Detector): Symptom[] {
  const { name, failing, retrying, pools, breakers } = edge;
  const open = detector.merged(breakers.flatMap(({ full }) => detector.above(full, 0, 0)));
  const closed = breakers.length > 0 && open.length === 0 ? ' The breaker never opens.' : '';
  return [
    ...filled(name, pools, detector),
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
          return { ...episode, kind: 'failed', at: client, text };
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
function filled(at: string, gauges: readonly Gauge[], detector: Detector) {
  const each = gauges.map((gauge) => ({ gauge, episodes: detector.full(gauge) }));
  const fullIn = (episode: Episode) =>
    each.filter(({ episodes }) => episodes.some(({ from, to }) => from < episode.to && to > episode.from));
  return detector.merged(each.flatMap(({ episodes }) => episodes)).map((episode): Symptom => {
    const hit = fullIn(episode);
    const { gauge } = greatest(hit, (one) => summaryOf(one.gauge.full, episode).mean)!;
    const where = gauges.length === 1 ? '' : nodesText(gauge.node, hit, episode, gauges.length);
    const { resource } = gauge;
    const { text, usage } = saturationOf(gauge, episode, at, where);
    const node = hit.length < gauges.length && { node: gauge.node };
    return { ...episode, kind: 'full', at, nodes: hit.length, resource, text, usage: { ...node, ...usage } };
  });
}

/** Describes one node's resource during an episode. `where` names the saturated nodes, if the group has several. */
function saturationOf(gauge: Gauge, episode: Episode, at: string, where: string) {
  const { name, size, sizes, full } = gauge;
  const { peak, mean: overall, weight } = summaryOf(full, episode);
  const start = episode.first * full.width;
  const up = weight - gauge.downtime(start, start + weight);
  const mean = ratio(overall * weight, up);
  const used = sumOf([...gauge.used.subarray(episode.first, episode.last + 1)]);
  const utilisation = Number(Math.min(1, ratio(used, up)).toFixed(2));
  const usage = { ...(size > 0 && { utilisation }), queueMax: peak };
  if (sizes !== undefined) {
    const limit = formatNumber(summaryOf(sizes, episode).mean || size);
    const text = `The adaptive limit of ${at} is reached${where} ${percent(mean)} of the time. The limit is ${limit} on average.`;
    return { text, usage };
  }
  const rest = `${up < weight ? ' while the node is up' : ''}${peak > 0 ? `, with up to ${formatCount(peak)} waiting` : ''}.`;
  if (size === 0)
    return { text: `Requests queue at ${at}${where} ${percent(mean)} of the time${rest}`, usage };
  // An episode can join several periods of saturation, with spare capacity between them.
  const isPartly = mean < MOSTLY || utilisation < UTILISATION_MIN;
  const [often, onAverage] = isPartly ? [` ${percent(mean)} of the time`, ' on average'] : ['', ''];
  const state = /s( in |$)/.test(name) ? 'are exhausted' : size === 1 ? 'is saturated' : 'is exhausted';
  const capacity = `capacity: ${formatCount(size)}${where === '' ? '' : ' per node'}`;
  const text = `The ${name} of ${at} ${state}${often}${where}: utilisation is ${percent(utilisation)}${onAverage} (${capacity})${rest}`;
  return { text, usage };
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

/** Says on which of a group's nodes a resource is saturated. Load that moves, as in a rollout, hits them in turn. */
function nodesText(
  busiest: string,
  hit: readonly { readonly episodes: readonly Episode[] }[],
  whole: Episode,
  nodes: number,
): string {
  const periods = hit
    .flatMap(({ episodes }) => episodes)
    .filter(({ from, to }) => from < whole.to && to > whole.from);
  const atOnce = Math.max(
    ...periods.map((own) => periods.filter(({ from, to }) => from <= own.from && to > own.from).length),
  );
  if (atOnce < hit.length)
    return atOnce > 1 ? ` on up to ${atOnce} nodes at a time` : ' on one node at a time';
  if (hit.length === nodes) return ' on every node';
  return ` on ${busiest}${hit.length > 1 ? ` and ${hit.length - 1} more` : ''}`;
}
