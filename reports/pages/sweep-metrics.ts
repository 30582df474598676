/** The metrics of a sweep's points in tables: load, utilisation, latency and theory. */

import { currencyOf } from '../../src/analysis/cost.js';
import { AT_PEAK } from '../../src/analysis/metrics/metrics.js';
import type { ExpectationResult, Row } from '../../src/analysis/results/result.js';
import { isRowOf, SATURATED } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { greatest, sumOf } from '../../src/kernel/collect.js';
import { sweptBound } from '../charts/expectation.js';
import {
  levelName,
  mainLevel,
  populationName,
  rowAt,
  subjectName,
  subjectsOf,
} from '../charts/sweep-times.js';
import { withDecidingValue } from '../charts/sweep-values.js';

export interface PointMetric {
  readonly title: string;
  /** The title with the group that the metric describes. Set only if there are several client groups. */
  readonly fullTitle?: string | undefined;
  /** Priority in narrow tables; higher ones are kept. */
  readonly weight: number;
  readonly rowOf: (
    point: SweepPoint,
  ) =>
    | Pick<
        Row,
        'value' | 'unit' | 'ciLow' | 'ciHigh' | 'missing' | 'at_least_ms' | 'succeeded' | 'isLowerBound'
      >
    | undefined;
}

export interface PointMetrics {
  /** Which latency the metrics describe, such as `latency of users`. */
  readonly what: string | undefined;
  readonly statistics: readonly PointMetric[];
  /** The main metric of the sweep. */
  readonly main: PointMetric | undefined;
  /** Set if the main metric comes from an expectation's bound and is not one of the latencies. */
  readonly isBounded?: true;
}

/** Explains why some points have no latency values, and how to get them. */
export function steadinessNotes(points: readonly SweepPoint[]): readonly string[] {
  const kinds = new Set(points.map(({ steadiness }) => steadiness?.kind));
  return [
    ...(kinds.has('growing')
      ? ['growing: at these points a backlog keeps growing, so the results depend on the run length']
      : []),
    ...(kinds.has('too short')
      ? [`too short: to measure latency at every point, ${longerRunsText(points)}`]
      : []),
  ];
}

/** An automatic length is too short only where the budget of events has ended it. */
export function longerRunsText(points: readonly SweepPoint[]): string {
  const needs = points.flatMap(({ steadiness, period }) =>
    steadiness?.kind === 'too short' && period?.isChosen ? steadiness.needs_s : [],
  );
  return needs.length === 0 ? 'leave out duration' : `use --set duration=${Math.max(...needs)}s`;
}

/** Maximum number of operations with a column of their own. */
const OPERATIONS_MAX = 3;
const LEVELS = [0.5, 0.9, 0.99, 0.999];

/** The metrics that at least one point has, in display order. */
export function pointMetrics(result: SweepResult): PointMetrics {
  const standard = standardMetrics(result);
  const { metric } = sweptBound(result) ?? {};
  if (metric === undefined) return standard;
  const rowOf = (point: SweepPoint) => {
    const own = point.rows.find((row) => isRowOf(metric, row));
    return own && withDecidingValue(own, point);
  };
  const isShown = standard.statistics.some((metric) =>
    result.points.every((point) => metric.rowOf(point) === rowOf(point)),
  );
  if (isShown) {
    const unmet = otherObjectives(result, metric.name).filter(({ title }) => isUnmet(result, title));
    return { ...standard, statistics: [...standard.statistics, ...unmet] };
  }
  const main = { title: metric.name, weight: 11, rowOf };
  const statistics = [main, ...otherObjectives(result, metric.name), ...standard.statistics];
  return { ...standard, statistics, main, isBounded: true };
}

/**
 * The standard metrics that these expectations do not already show, most important first. A client group's metrics are
 * included only if an expectation sets a bound on that group.
 */
export function supportingMetrics(
  result: SweepResult,
  shown: readonly ExpectationResult[],
): readonly PointMetric[] {
  const bounds = shown.flatMap(({ metric }) => metric ?? []);
  const adds = (row: Row) =>
    !bounds.some((bound) => isRowOf(bound, row)) &&
    (row.metric === 'utilisation' || bounds.some((bound) => bound.row.of === row.of));
  return standardMetrics(result)
    .statistics.filter(({ rowOf }) =>
      result.points.some((point) => {
        const own = rowOf(point);
        return own?.value != null && point.rows.some((row) => row === own && adds(row));
      }),
    )
    .toSorted((a, b) => b.weight - a.weight);
}

/** Whether a bound on the named metric does not pass at some point. */
const isUnmet = ({ points }: SweepResult, name: string): boolean =>
  points.some(({ expectations }) =>
    expectations.some(({ metric, verdict }) => metric?.name === name && verdict !== 'pass'),
  );

/** Whether a bound on the share of successes or of errors does not pass at some point. */
const missesShare = ({ points }: SweepResult): boolean =>
  points.some(({ expectations }) =>
    expectations.some(
      ({ metric, verdict }) =>
        verdict !== 'pass' && ['availability', 'errors'].includes(metric?.row.metric ?? ''),
    ),
  );

/** The other metrics with a bound that have no standard column, because they are per-run maxima or costs. */
const otherObjectives = ({ points }: SweepResult, main: string): readonly PointMetric[] =>
  (points[0]?.expectations ?? []).flatMap(({ metric }) =>
    metric === undefined || metric.name === main || !(metric.maximum || currencyOf(metric.unit))
      ? []
      : {
          title: metric.name,
          weight: 10.5,
          rowOf: ({ rows }: SweepPoint) => rows.find((row) => isRowOf(metric, row)),
        },
  );

function standardMetrics(result: SweepResult): PointMetrics {
  const { points } = result;
  const [subject] = subjectsOf(result);
  const client = subject?.metric === 'latency' ? subject.of : clientOf(points);
  const operation = subject?.keyClass ?? 'all';
  const hasSeveral = clientsOf(points).length > 1;
  const titled = (name: string, of = client!) => ({
    fullTitle: hasSeveral ? `${name}(${populationName({ of, keyClass: subject?.keyClass })})` : undefined,
  });
  const succeeded = {
    ...metricOf('success', missesShare(result) ? 9.2 : 5, { metric: 'availability', of: client, operation }),
    ...titled('availability'),
  };
  const hasRow = ({ rowOf }: PointMetric) =>
    points.map(rowOf).some((row) => row !== undefined && (row.value !== null || row.missing !== undefined));
  const allSucceeded = points.every((point) => (succeeded.rowOf(point)?.value ?? 1) === 1);
  const resource = mainResource(points);
  const loads = [
    { ...metricOf('per s', 6, { metric: 'throughput', of: client, operation }), ...titled('throughput') },
    ...(allSucceeded ? [] : [succeeded]),
    metricOf('aborted', 7.5, { metric: 'aborted', of: client }),
    metricOf('busy', 7, { metric: 'utilisation', of: resource }),
    metricOf('at peak', 6.5, { metric: AT_PEAK, of: resource }),
  ].filter(hasRow);
  if (subject === undefined) return { what: undefined, statistics: loads, main: loads[0] };
  const main = mainLevel(points, subject);
  const title = levelName(main);
  const times = [...(main === null ? [null] : []), ...LEVELS].map((level) => ({
    title: levelName(level),
    ...titled(levelName(level), subject.of),
    weight: level === main ? 10 : level === 0.5 ? 8 : 4,
    rowOf: (point: SweepPoint) => rowAt(point, subject, level),
  }));
  const theory: PointMetric = {
    title: `theory ${title}`,
    weight: 9,
    rowOf: (point) => {
      const { theory: value, unit = '' } = rowAt(point, subject, main) ?? {};
      return value === undefined ? undefined : { value, unit, ciLow: null, ciHigh: null };
    },
  };
  const metrics = [...loads, ...[...times, theory].filter(hasRow)];
  return {
    what: subjectName(subject),
    statistics: metrics,
    main: metrics.find((metric) => metric.title === title),
  };
}

/** Lists the client metrics shown next to `observe` expectations: the p99 of each operation, and the success rate. */
export function costsOf({ points }: SweepResult): readonly PointMetric[] {
  const client = clientOf(points);
  if (client === undefined) return [];
  const latencies = points
    .flatMap(({ rows }) => rows)
    .filter(({ metric, of }) => metric === 'latency' && of === client);
  const operations = [...new Set(latencies.map(({ operation }) => operation))];
  const named = operations.filter((operation) => operation !== 'all').slice(0, OPERATIONS_MAX);
  return [
    ...(named.length > 0 ? named : operations).map((operation) =>
      metricOf(operation === 'all' ? 'p99' : `p99 ${operation}`, 3, {
        metric: 'latency',
        of: client,
        operation,
        quantile: 0.99,
      }),
    ),
    metricOf('success', 4, { metric: 'availability', of: client }),
  ];
}

interface Which {
  readonly metric: string;
  readonly of: string | undefined;
  readonly operation?: string;
  readonly quantile?: number;
}

/** Defines a table column that shows one metric. Without `which.operation`, it covers all operations. */
const metricOf = (title: string, weight: number, which: Which): PointMetric => ({
  title,
  weight,
  rowOf: ({ rows }) =>
    rows.find(
      ({ metric, of, operation, quantile }) =>
        metric === which.metric &&
        of === which.of &&
        operation === (which.operation ?? 'all') &&
        quantile === which.quantile,
    ),
});

/** The names of the client groups. Stations are not included, because they have no availability. */
const clientsOf = (points: readonly SweepPoint[]): readonly string[] => [
  ...new Set(
    points.flatMap(({ rows }) => rows.flatMap(({ metric, of }) => (metric === 'availability' ? of : []))),
  ),
];

const clientOf = (points: readonly SweepPoint[]): string | undefined => clientsOf(points)[0];

/** Smaller differences in utilisation between points may be noise. */
const CHANGE_MIN = 0.05;

/**
 * Names the resource whose utilisation the tables show. Resources that saturate at a failing point are preferred. It
 * takes the busiest candidate of each group, and picks the one whose utilisation varies most. If none varies, it picks
 * the busiest.
 */
export function mainResource(points: readonly SweepPoint[]): string | undefined {
  const rowsOf = (some: readonly SweepPoint[], metrics: readonly string[]) =>
    some.flatMap(({ rows }) =>
      rows.filter(
        ({ metric, operation, value }) => metrics.includes(metric) && operation === 'all' && value !== null,
      ),
    );
  const failing = points.filter(({ verdict }) => verdict === 'fail');
  const saturated = new Set(
    rowsOf(failing, ['utilisation', AT_PEAK]).flatMap(({ of, value }) => (value! >= SATURATED ? [of] : [])),
  );
  const candidates = [...Map.groupBy(rowsOf(points, ['utilisation']), ({ of }) => of)]
    .filter(([name]) => saturated.size === 0 || saturated.has(name))
    .map(([name, rows]) => {
      const values = rows.map(({ value }) => value!).sort((a, b) => a - b);
      const change = values.at(-1)! - values[0]!;
      const mean = sumOf(values) / values.length;
      return { name, mean, highest: values.at(-1)!, change: change < CHANGE_MIN ? 0 : change };
    });
  const ranked = [...Map.groupBy(candidates, ({ name }) => name.split(' ')[0]).values()]
    .map((ofGroup) => greatest(ofGroup, ({ mean }) => mean)!)
    .sort((a, b) => b.change - a.change || b.highest - a.highest);
  return ranked[0]?.name;
}

/**
 * The title of the main resource in tables, such as `api threads`. In result rows, a group's first resource has only
 * the name of the group.
 */
export function mainResourceTitle(points: readonly SweepPoint[]): string | undefined {
  const name = mainResource(points);
  const group = points.flatMap(({ system }) => system?.nodes ?? []).find((each) => each.name === name);
  const first = group?.resources.find(({ size }) => size !== null);
  return first === undefined ? name : `${name} ${first.name}`;
}
