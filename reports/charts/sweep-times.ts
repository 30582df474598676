/** Chooses which latencies and which percentiles the charts of a sweep show. */

import type { ExpectationResult, Row } from '../../src/analysis/results/result.js';
import { boundedSubjectOf, isRowOf, SATURATED } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { quantileName, short } from './text.js';
import { isFailure } from './unmeasured.js';

/** A latency that a chart can show: either that of a client group, or the time spent in a station. */
export interface Subject {
  readonly metric: 'latency' | 'sojourn';
  readonly of: string;
  /** Set if the latency is restricted to one class of keys. */
  readonly keyClass?: string | undefined;
}

/** A percentile, or `null` for the mean. */
export type Level = number | null;

/**
 * Lists the latencies to chart. Latencies with a theoretical value are preferred, then those of client groups, and then
 * response times of resources. Resources without a limit, such as `front cores`, are omitted because they have no queue.
 */
export function subjectsOf({ points }: SweepResult): readonly Subject[] {
  const classes = boundedClasses(points);
  if (classes.length > 0) return classes;
  const rows = points.flatMap((point) => point.rows).filter(({ operation }) => operation === 'all');
  const limited = new Set(rows.flatMap(({ metric, of }) => (metric === 'utilisation' ? [of] : [])));
  const found = new Map<string, Subject>();
  for (const row of rows) {
    const { metric, of, quantile } = row;
    if (
      (metric === 'latency' || (metric === 'sojourn' && (!of.includes(' ') || limited.has(of)))) &&
      quantile !== undefined &&
      isReported(row)
    )
      found.set(JSON.stringify([metric, of]), { metric, of });
  }
  const all = [...found.values()];
  const hasTheory = ({ metric, of }: Subject) =>
    rows.some(
      (row) =>
        row.theory !== undefined &&
        row.of === of &&
        (row.metric === metric || (metric === 'latency' && row.metric === 'latency mean')),
    );
  const known = all.filter(hasTheory);
  const bounded = boundedSubjectOf(points.map(({ expectations }) => expectations))?.metric?.row.of;
  const clients = all
    .filter(({ metric }) => metric === 'latency')
    .sort((a, b) => Number(b.of === bounded) - Number(a.of === bounded));
  const knownClients = known.filter(({ metric }) => metric === 'latency');
  if (known.length === 0) return clients.length > 0 ? clients : all;
  if (knownClients.length > 0) return knownClients;
  // In a network of stations, the clients' latency comes first.
  return known.length > 1 ? [...clients, ...known] : known;
}

/** The key classes that expectations refer to, starting with the class of the sweep's main expectation. */
function boundedClasses(points: readonly SweepPoint[]): readonly Subject[] {
  const variants = points.map(({ expectations }) => expectations);
  const rows = points.flatMap((point) => point.rows).filter(({ isKeyClass }) => isKeyClass);
  const rowOf = ({ metric }: ExpectationResult) => rows.find((row) => metric && isRowOf(metric, row)) ?? [];
  const lead = boundedSubjectOf(variants);
  if (lead === undefined || Array.isArray(rowOf(lead))) return [];
  const bounded = [lead, ...(variants[0] ?? [])].flatMap(rowOf);
  return [...Map.groupBy(bounded, ({ of, operation }) => `${of}.${operation}`).values()].map(([row]) => ({
    metric: 'latency',
    of: row!.of,
    keyClass: row!.operation,
  }));
}

/** Whether a latency was measured, or is missing because operations failed. */
export const isReported = (row: Row | undefined): boolean => row?.value != null || isFailure(row?.missing);

/** The row of one metric, if the point has it. */
export function rowAt(
  point: SweepPoint,
  { metric, of, keyClass = 'all' }: Subject,
  level: Level,
): Row | undefined {
  const name = level === null && metric === 'latency' ? 'latency mean' : metric;
  return point.rows.find(
    (row) =>
      row.metric === name &&
      row.of === of &&
      row.operation === keyClass &&
      row.quantile === (level ?? undefined),
  );
}

/** The measured group and class, such as `users` or `users.healthy`. */
export const populationName = ({ of, keyClass }: Omit<Subject, 'metric'>): string =>
  keyClass === undefined ? of : `${of}.${keyClass}`;

/** The name of a latency, such as `latency of users` or `response time of server`. */
export const subjectName = ({ metric, ...population }: Subject): string =>
  `${metric === 'latency' ? 'latency of' : 'response time of'} ${short(populationName(population), 30)}`;

/** The name of a percentile or of the mean, such as `p99` or `mean`. */
export const levelName = (level: Level): string => (level === null ? 'mean' : quantileName(level));

/** The highest of p99, p90 and p50 that has a numeric value at some point of the sweep. The default is p50. */
export function mainLevel(points: readonly SweepPoint[], subject: Subject): Level {
  const isMeasured = (level: Level) => points.some((point) => rowAt(point, subject, level)?.value != null);
  const hasNoResponse = points.some((point) => isReported(rowAt(point, subject, 0.5)));
  return [0.99, 0.9, 0.5].find(isMeasured) ?? (hasNoResponse ? 0.5 : null);
}

/**
 * The statistics to draw: the median, the main percentile, the measured tail, and any statistic with a bound or a
 * theoretical value.
 */
export function levelsOf(points: readonly SweepPoint[], subject: Subject, main: Level): Level[] {
  const some = (level: Level, test: (row: Row, point: SweepPoint) => boolean) =>
    points.some((point) => [rowAt(point, subject, level) ?? []].flat().some((row) => test(row, point)));
  const isBounded = (level: Level) =>
    some(level, (row, { expectations }) => expectations.some(({ metric }) => metric && isRowOf(metric, row)));
  const isUsual = (level: Level) => (level === null ? meanAloneHasTheory(points, subject) : level !== 0.9);
  return [null, 0.5, 0.9, 0.99, 0.999].filter(
    (level) =>
      level === main || isBounded(level) || (isUsual(level) && some(level, ({ value }) => value !== null)),
  );
}

/** Whether theory predicts the mean but no percentile at some point. If so, the charts also draw the mean. */
const meanAloneHasTheory = (points: readonly SweepPoint[], subject: Subject): boolean =>
  points.some((point) => {
    const mean = rowAt(point, subject, null);
    const quantiles = point.rows.filter(
      ({ metric, of, operation, quantile }) =>
        metric === subject.metric && of === subject.of && operation === 'all' && quantile !== undefined,
    );
    return (
      mean?.theory !== undefined &&
      mean.value !== null &&
      !quantiles.some(({ theory }) => theory !== undefined)
    );
  });

/** Whether the servers of some station were nearly always busy, so that its queue may have grown without limit. */
export const isSaturated = ({ rows }: SweepPoint): boolean =>
  rows.some(
    ({ metric, unit, value }) => metric === 'utilisation' && unit === 'ratio' && (value ?? 0) >= SATURATED,
  );
