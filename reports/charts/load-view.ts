/**
 * Selects the data for the chart of latency against load: which latencies (subjects), variants and percentiles to draw.
 */

import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { highest, isLogAxis, spreadsWidely } from './axes.js';
import { type Knee, kneeOf, type LogScales } from './knee.js';
import {
  isReported,
  type Level,
  levelsOf,
  mainLevel,
  populationName,
  rowAt,
  type Subject,
  subjectsOf,
} from './sweep-times.js';
import { errorsOf, limitsOf } from './sweep-values.js';
import { type Axis, axisOf, isWhole, type Variant, variantsOf } from './sweep-variants.js';
import type { Limit } from './swept-panel.js';
import { atMost, quantity } from './text.js';
import { SERIES } from './theme.js';

/** Maximum number of panels for latencies other than the main one. */
const OTHERS_MAX = 2;

export interface LoadView {
  readonly axis: Axis;
  readonly subject: Subject;
  readonly others: readonly Subject[];
  /** The number of client groups and stations whose latency is not drawn. */
  readonly subjectsLeft: number;
  readonly variants: readonly Variant[];
  readonly variantsAll: number;
  readonly levels: readonly Level[];
  /** The percentile in the title, whose knee is marked. */
  readonly main: Level;
  readonly log: LogScales;
  /** The limit that an expectation sets for the p99 latency of the subject, in ms. */
  readonly limit: number | undefined;
  /** Whether any operation of the subject failed. */
  readonly hasErrors: boolean;
}

export function loadView(result: SweepResult): LoadView {
  const axis = axisOf(result)!;
  const subjects = subjectsOf(result);
  const subject = subjects[0]!;
  const reported = variantsOf(result, axis).filter(({ points }) =>
    points.some(({ point }) =>
      point.rows.some((row) => row.metric === subject.metric && row.of === subject.of && isReported(row)),
    ),
  );
  const variants = evenly(reported, SERIES.length);
  const further = subjects.slice(1);
  const byQueue = further.toSorted((a, b) => longestQueue(result, b) - longestQueue(result, a));
  const others = variants.length > 1 ? [] : atMost(further, OTHERS_MAX, byQueue);
  const points = variants.flatMap((variant) => variant.points.map(({ point }) => point));
  const stated = result.limits?.find(
    ({ client }) => subject.metric === 'latency' && client === populationName(subject),
  );
  const limit = stated?.limit_ms;
  const main = limit === undefined ? mainLevel(points, subject) : 0.99;
  const hasErrors = points.some((point) => (errorsOf(subject.of)(point)?.value ?? 0) > 0);
  // All panels use the same kind of scale. The scale is linear if the main percentile's values allow it, because a
  // logarithmic scale hides the knee and cannot show an error rate of 0.
  const mainMetrics = variants.flatMap((variant) => metricsAt(variant, subject, main).map(({ y }) => y));
  return {
    axis,
    subject,
    others,
    variants,
    main,
    limit,
    hasErrors,
    variantsAll: reported.length,
    subjectsLeft: subjects.length - 1 - others.length,
    levels: levelsOf(points, subject, main),
    log: { x: isLogAxis(axis.values), y: !hasErrors && spreadsWidely([...mainMetrics, limit ?? 0]) },
  };
}

/** The bounds on one percentile of a latency. */
export function limitsAt({ variants, subject, limit }: LoadView, of: Subject, level: Level): Limit[] {
  const points = variants.flatMap((variant) => variant.points.map(({ point }) => point));
  const own = limitsOf(points, (point) => rowAt(point, of, level));
  const isMain = limit !== undefined && of === subject && level === 0.99;
  return isMain && !own.some(({ y }) => y === limit)
    ? [{ y: limit, label: `bound on p99: ${quantity(limit, 'ms')}` }]
    : own;
}

/** The longest mean queue of a station at any point. */
const longestQueue = ({ points }: SweepResult, { of }: Subject): number =>
  highest(
    points
      .flatMap(({ rows }) => rows)
      .filter((row) => row.metric === 'queue length' && row.of === of)
      .map(({ value }) => value ?? 0),
  );

/** At most `count` evenly spaced items, including the first and the last. */
function evenly<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  return Array.from({ length: count }, (_, i) => items[Math.round((i * (items.length - 1)) / (count - 1))]!);
}

/** Returns the values of one percentile, omitting the points at which it could not be measured. */
export const metricsAt = ({ points }: Variant, subject: Subject, level: Level): { x: number; y: number }[] =>
  points.flatMap(({ x, point }) => {
    const y = rowAt(point, subject, level)?.value;
    return y == null ? [] : [{ x, y }];
  });

/** The knee of a variant's main metric. On an axis of whole numbers it is a tested value, and is not interpolated. */
export function kneeAt({ axis, subject, main, log }: LoadView, variant: Variant): Knee | undefined {
  const knee = kneeOf(metricsAt(variant, subject, main), log);
  return knee !== undefined && isWhole(axis) ? { ...knee, ...knee.doubled } : knee;
}
