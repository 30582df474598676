/** The metrics that alerts and gates can read, and how their conditions are written. */
import { type Duration, FIRST_VERSION, type Given, quantileNamed, SECOND } from '../../../src/model/index.js';

/** How long samples are kept, and therefore the longest window. */
export const RETENTION = 72 * 3600 * SECOND;

/** A gauge of a group, such as its `lag` or its `backlog`. It belongs to no version. */
type Gauge = { readonly gauge: string; readonly kind: 'duration' | 'count' };

/**
 * `error-rate` is a share of the responses, `rate` is per second, `requests` is a number of responses, `up` is a number of
 * nodes, and latencies are in ns. `restarts` is a number of processes, and `memory` is the most bytes of any node.
 */
export type Metric =
  | 'error-rate'
  | 'rate'
  | 'requests'
  | 'up'
  | 'mean'
  | 'restarts'
  | 'memory'
  | { readonly quantile: number }
  | Gauge;

export const isGauge = (metric: Metric): metric is Gauge => typeof metric === 'object' && 'gauge' in metric;

export const isQuantile = (metric: Metric): metric is { readonly quantile: number } =>
  typeof metric === 'object' && 'quantile' in metric;

export const isCount = (metric: Metric): boolean =>
  metric === 'up' || metric === 'restarts' || (isGauge(metric) && metric.kind === 'count');

export type Query = {
  readonly metric: Metric;
  readonly group: string;
  /** `null` for all versions. */
  readonly version: string | null;
  /** A gauge is averaged over the scrapes in the window. With 0, it is read at the last scrape. */
  readonly window: Duration;
};

/** The window of a query if it reaches into the history of an established system, or else 0. A new version has none. */
export const historyWindowOf = ({ metric, version, window }: Omit<Query, 'group'>): Duration =>
  metric === 'restarts' || metric === 'memory' || (version ?? FIRST_VERSION) !== FIRST_VERSION ? 0 : window;

/** The gauges of the built-in models. */
const WAITING = ['lag', 'backlog'];

/** Reads one of the `plain` names, a percentile, or a gauge of the group. */
export function readMetric<Name extends string>(
  given: Given,
  name: string,
  group: string,
  plain: readonly Name[],
) {
  const quantile = quantileNamed(name);
  if (quantile !== undefined) return { quantile };
  if (name === 'memory' && given.group(group).memory === undefined)
    given.fail('a group whose memory is stated', `add runtime: { memory: { base: 128Mi } } to ${group}`);
  const known = plain.find((each) => each === name);
  if (known !== undefined) return known;
  const { gauges } = given.group(group);
  if (Object.hasOwn(gauges, name)) return { gauge: name, kind: gauges[name]!.kind };
  if (WAITING.includes(name))
    given.fail(
      `a group that has a ${name}, which ${group} does not`,
      'a queue, its consumers and a streaming/consumer have a lag and a backlog; a database with an outbox has a backlog',
    );
  return given.failChoice('a metric that is scraped', name, [
    ...plain,
    'p50',
    'p95',
    'p99',
    ...Object.keys(gauges),
  ]);
}

/** Reads the threshold of a metric, and fails if the metric can never exceed it. */
export function readThreshold(given: Given, metric: Metric, buckets: readonly Duration[]): number {
  if (isCount(metric)) return given.count();
  // Kubernetes writes 512MiB as 512Mi.
  if (metric === 'memory') return given.with(given.text().replace(/i$/, 'iB')).quantity('size');
  const value = given.quantity(metric === 'error-rate' ? 'ratio' : metric === 'rate' ? 'rate' : 'duration');
  if (isQuantile(metric) && value >= buckets.at(-1)!)
    given.fail(
      'a threshold below the bound of the last bucket',
      'a percentile is never reported as higher than that bound; add larger buckets',
    );
  return value;
}

/** Fails unless the window always has the two samples that a rate needs. */
export function checkWindow(given: Given, window: Duration, scrapeInterval: Duration): void {
  if (window < 2 * scrapeInterval || window > RETENTION)
    given.fail(
      `a duration from ${(2 * scrapeInterval) / SECOND}s to 72h`,
      'a rate needs two samples, so its window must be at least twice the scrapeInterval',
    );
}

/** The value of another parameter of the kind `duration`. */
export function durationOf(given: Given, name: string, byDefault: string): Duration {
  const param = given.param(name);
  return (param.json === undefined ? param.with(byDefault) : param).quantity('duration');
}
