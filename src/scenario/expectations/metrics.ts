/** Lists the metrics that a bound can use, with their units and whether they apply to clients or resources. */

import { formatDuration, formatNumber, formatRate, formatRatio } from '../../analysis/format.js';
import { quantileNamed } from '../../kernel/text.js';
import type { Keyword } from '../../language/keyword.js';
import type { QuantityKind } from '../../language/quantity.js';

/** Statistics of a distribution: client latencies, queueing and response times at resources, or model measures. */
export type MeasureMetric =
  | { readonly kind: 'quantile'; readonly quantile: number }
  | { readonly kind: 'mean' }
  | { readonly kind: 'max' };

export type Metric =
  | MeasureMetric
  | {
      readonly kind:
        | 'availability'
        | 'errors'
        | 'degraded'
        | 'aborted'
        | 'deadlocks'
        | 'throughput'
        | 'utilisation'
        | 'delayed'
        | 'queue'
        | 'dropped';
    };

interface MetricKeyword extends Keyword {
  readonly name: Metric['kind'];
  /** The name in files, if it differs. `p99` stands for all percentiles. */
  readonly shown?: string;
  /** Further names that files may use. */
  readonly aliases?: readonly string[];
  /** The unit of the metric, or `undefined` for a plain number. */
  readonly unit: QuantityKind | undefined;
  readonly of: 'clients' | 'stations' | 'both';
}

const TIMES =
  'For a node group, it measures the response time at the group’s resource; append .wait for the queueing time.';

export const METRICS: readonly MetricKeyword[] = [
  {
    name: 'quantile',
    shown: 'p99',
    about: `Any percentile of the latency, such as p50 or p99.9. The median is \`p50\`. Failed operations count as slower than any bound, so a p99 exists only if 99 % succeeded. ${TIMES}`,
    example: 'p99(app.write) < 50ms outside faults',
    unit: 'duration',
    of: 'both',
  },
  {
    name: 'mean',
    about: `The mean latency, or average (avg). ${TIMES}`,
    example: 'mean(app) < 5ms',
    unit: 'duration',
    of: 'both',
  },
  {
    name: 'max',
    about: `The longest latency. An operation that timed out counts as slower than any bound. Other failures are left out, but 99 % of the operations must succeed. ${TIMES} It also applies to the measures of a model, as in max(db.write-outage) < 5s.`,
    example: 'max(app) < 1s',
    unit: 'duration',
    of: 'both',
  },
  {
    name: 'availability',
    about: 'The fraction of operations that succeeded (the success rate).',
    example: 'availability(app) > 90%',
    unit: 'ratio',
    of: 'clients',
  },
  {
    name: 'errors',
    shown: 'error-rate',
    aliases: ['errors'],
    about: 'The fraction of operations that did not succeed. It can also be written `errors`.',
    example: 'error-rate(app) < 1%',
    unit: 'ratio',
    of: 'clients',
  },
  {
    name: 'degraded',
    about:
      'The fraction of operations that received a degraded response: either a fallback or a partial result.',
    example: 'degraded(app) < 1%',
    unit: 'ratio',
    of: 'clients',
  },
  {
    name: 'aborted',
    about:
      'The fraction of transactions that concurrency control rolled back. Each restart counts as a transaction.',
    example: 'aborted(app) < 5%',
    unit: 'ratio',
    of: 'clients',
  },
  {
    name: 'deadlocks',
    about: 'The fraction of transactions that were aborted because of a deadlock.',
    example: 'deadlocks(app) < 1%',
    unit: 'ratio',
    of: 'clients',
  },
  {
    name: 'throughput',
    about: 'The number of successful responses per second. Each response is counted when it arrives.',
    example: 'throughput(app) > 150/s',
    unit: 'rate',
    of: 'both',
  },
  {
    name: 'utilisation',
    about:
      'The fraction of time that the servers of a resource are busy. It is the long-run value of the busiest node, such as a leader or the largest owner on a hash ring. A node that is busier only by chance does not count. If nodes are added or removed during the run, or the group has versions, it is the mean of the nodes, and the result says so. A mean counts only the nodes that are running. With "in every", the busiest node exceeds the mean of a window as it does that of the run, unless the window clearly shows more. Without the name of a resource, it is that of the group’s busiest resource, which may be its CPU limit or its bandwidth. To bound one of these alone, write utilisation(api.cpu-limit), utilisation(api.network-in) or utilisation(api.network-out).',
    example: 'utilisation(server) < 80%',
    unit: 'ratio',
    of: 'stations',
  },
  {
    name: 'delayed',
    about: 'The fraction of requests that have to wait in the queue of a resource.',
    example: 'delayed(server) < 20%',
    unit: 'ratio',
    of: 'stations',
  },
  {
    name: 'queue',
    about: 'The mean number of requests waiting for a resource.',
    example: 'queue(server) < 5',
    unit: undefined,
    of: 'stations',
  },
  {
    name: 'dropped',
    about: 'The fraction of requests that a resource rejects or that time out in its queue.',
    example: 'dropped(server) < 0.1%',
    unit: 'ratio',
    of: 'stations',
  },
];

export const metricKeyword = ({ kind }: Metric): MetricKeyword => METRICS.find(({ name }) => name === kind)!;

/** Parses a metric name such as `mean` or `p99.9`. */
export function metricOf(name: string): Metric | undefined {
  const keyword = METRICS.find((each) => (each.shown ?? each.name) === name);
  if (keyword !== undefined && keyword.name !== 'quantile') return { kind: keyword.name };
  const quantile = quantileNamed(name);
  return quantile === undefined ? undefined : { kind: 'quantile', quantile };
}

export const isOfMeasure = (metric: Metric): metric is MeasureMetric =>
  metric.kind === 'quantile' || metric.kind === 'mean' || metric.kind === 'max';

/** The formatter for values of this metric. */
export function formatOf(metric: Metric): (value: number, digits: number) => string {
  const { unit } = metricKeyword(metric);
  if (unit === 'duration') return formatDuration;
  if (unit === 'rate') return formatRate;
  return unit === 'ratio' ? formatRatio : formatNumber;
}
