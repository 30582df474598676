/** Reads a metric at the points of a sweep together with its bound, and describes how it differs between variants. */

import { withLowerBound } from '../../src/analysis/format.js';
import type { ExpectationResult, MetricResult, Row } from '../../src/analysis/results/result.js';
import { isRowOf } from '../../src/analysis/results/subject.js';
import type { SweepPoint } from '../../src/analysis/results/sweep.js';
import { whenText } from '../follow-up-text.js';
import { tidy } from './axes.js';
import type { BarCell } from './bar-table.js';
import { asDrawn, type PanelRow, panelRow } from './metric-panel.js';
import type { Limit } from './panel-labels.js';
import type { Variant } from './sweep-variants.js';
import { brief, counted, quantity, short } from './text.js';
import { unmeasuredText } from './unmeasured.js';

/** Finds the row of one metric at a point. */
export type RowAt = (point: SweepPoint) => Row | undefined;

/** The error rate of a client group. */
export const errorsOf =
  (client: string, keyClass = 'all'): RowAt =>
  ({ rows }) =>
    rows.find(({ metric, of, operation }) => metric === 'errors' && of === client && operation === keyClass);

/** The mean of a model's measure, if it has a value. */
export const meanOfMeasure =
  (measure: string): RowAt =>
  ({ rows }) =>
    rows.find((row) => row.measured === measure && row.quantile === undefined && row.value !== null);

type RowKey = MetricResult['row'] & Pick<Row, 'measured'>;

/** Whether the row holds the same value as the metric: the mean or the maximum of the model's measure behind it. */
const isMeasureOf = ({ measured, maximum, row: { of } }: MetricResult, row: RowKey): boolean =>
  measured !== undefined &&
  measured === row.measured &&
  of === row.of &&
  row.quantile === (maximum ? 1 : undefined);

/**
 * The expectation that bounds a row, preferring one that fails, and then an upper bound. A bound on availability also
 * bounds the error rate.
 */
export function boundOn(
  row: RowKey | undefined,
  expectations: readonly ExpectationResult[] = [],
): (ExpectationResult & { readonly bound: number }) | undefined {
  const all = expectations.flatMap((each) => {
    const { metric } = each;
    if (row === undefined || metric === undefined) return [];
    if (isRowOf(metric, row) || isMeasureOf(metric, row)) return [{ ...each, bound: metric.bound }];
    const isComplement = row.metric === 'errors' && isRowOf(metric, { ...row, metric: 'availability' });
    return isComplement ? [{ ...each, bound: tidy(1 - metric.bound) }] : [];
  });
  return (
    all.find(({ verdict }) => verdict === 'fail') ??
    all.find(({ metric }) => metric!.better === 'lower') ??
    all[0]
  );
}

/**
 * A row with the value that has decided its bound, where that differs: it may come from other times, or from runs that are
 * too short or too few for a precise one.
 */
export function withDecidingValue(row: Row, { expectations, followUp }: SweepPoint): Row {
  const isWithheld = row.missing === 'too short' || row.missing === 'too few';
  if (!isWithheld && whenText(followUp) === undefined) return row;
  const { metric, verdict } = boundOn(row, expectations) ?? {};
  if (metric?.value == null || verdict === 'inconclusive') return row;
  const { missing: _, ...rest } = row;
  const { value, ciLow, ciHigh } = metric;
  return isRowOf(metric, row) || isMeasureOf(metric, row)
    ? { ...rest, value, ciLow, ciHigh }
    : { ...rest, value: 1 - value, ciLow: complementOf(ciHigh), ciHigh: complementOf(ciLow) };
}

const complementOf = (share: number | null): number | null => (share === null ? null : 1 - share);

/** A value with its unit. Shares below 90 % get three digits, because more would be noise. */
export const measuredText = (value: number, unit: string): string =>
  value >= 10_000
    ? brief(value, unit)
    : quantity(unit === 'ratio' && value < 0.9 ? tidy(value, 3) : value, unit);

export function cellOf(row: Row | undefined, expectations?: readonly ExpectationResult[]): BarCell {
  if (row === undefined) return { value: null, text: '–' };
  const { value, unit, ciLow: low, ciHigh: high, theory = null } = row;
  const { bound, verdict, metric } = boundOn(row, expectations) ?? {};
  const sign = metric?.better === 'higher' && isRowOf(metric, row) ? '>' : '<';
  return {
    value,
    low,
    high,
    theory,
    text: value === null ? unmeasuredText(row.missing) : withLowerBound(measuredText(value, unit), row),
    ...(bound !== undefined && {
      bound: { value: bound, text: `${sign} ${brief(bound, unit)}`, fails: verdict === 'fail' },
    }),
  };
}

/** The curve of a variant. Shares are converted to percent. */
export const curveOf = ({ points, name }: Variant, rowAt: RowAt, series = name): PanelRow[] =>
  points.map(({ x, point }) => panelRow(series, x, rowAt(point)));

/** The distinct bounds on a metric in a sweep, in the unit of {@link curveOf}. */
export function limitsOf(points: readonly SweepPoint[], rowAt: RowAt): Limit[] {
  const all = points.flatMap((point) => {
    const row = rowAt(point);
    const found = boundOn(row, point.expectations);
    return found === undefined ? [] : [{ y: asDrawn(found.bound, row!.unit), label: short(found.text, 48) }];
  });
  return [...new Map(all.map((limit) => [limit.y, limit])).values()];
}

/** Without confidence intervals, values that differ by less than this share count as equal. */
const NOISE = 0.02;

/** Whether a metric differs between points. Values with overlapping confidence intervals count as equal. */
export function differs(rows: readonly (Row | undefined)[]): boolean {
  if (new Set(rows.map((row) => row?.value)).size <= 1) return false;
  const lows = rows.map((row) => row?.ciLow ?? null);
  const highs = rows.map((row) => row?.ciHigh ?? null);
  if (![...lows, ...highs].includes(null))
    return Math.max(...lows.map(Number)) > Math.min(...highs.map(Number));
  const [first = 0, ...others] = rows.map((row) => row?.value ?? 0);
  return (
    rows[0]?.unit === 'ratio' || others.some((value) => Math.abs(value - first) > NOISE * Math.abs(first))
  );
}

export interface Named {
  /** The name of a variant, for use in a sentence. */
  readonly name: string;
  readonly value: number;
  readonly isLowerBound?: true | undefined;
}

/** The measured values of the variants at the swept value `x`, or else at their first points. */
export const valuesAt = (variants: readonly Variant[], rowAt: RowAt, x?: number): Named[] =>
  variants.flatMap(({ fullName: name, points }) => {
    const at = points.find((each) => x === undefined || each.x === x);
    const row = at && rowAt(at.point);
    return row?.value == null ? [] : [{ name, value: row.value, isLowerBound: row.isLowerBound }];
  });

/** If the names of the lowest and highest variant exceed this many characters, the title names only the highest. */
const NAMES_MAX = 48;

/** Names the extremes, as in `from 52 ms with hedge = always to 99 ms with hedge = never`, and the verb that fits them. */
function extremesOf(values: readonly Named[], unit: string): readonly [verb: 'is' | 'ranges', text: string] {
  const sorted = values.toSorted((a, b) => a.value - b.value);
  const least = sorted[0];
  const most = sorted.at(-1);
  if (least === undefined || most === undefined) return ['is', 'not measurable'];
  const valueText = (each: Named) => withLowerBound(measuredText(each.value, unit), each);
  const text = (each: Named) => `${valueText(each)}${each.name && ` with ${each.name}`}`;
  if (least === most) return ['is', text(least)];
  const lowest = valueText(least);
  if (lowest === valueText(most)) return ['is', `${lowest} in ${counted(values.length, 'variant')}`];
  if (least.name.length + most.name.length > NAMES_MAX)
    return ['ranges', `from ${lowest} to ${valueText(most)} (highest with ${most.name})`];
  if (values.length === 2) return ['is', `${text(least)} and ${text(most)}`];
  return ['ranges', `from ${text(least)} to ${text(most)}`];
}

export const extremesText = (values: readonly Named[], unit: string): string => extremesOf(values, unit)[1];

/** Describes the lowest and highest values in a phrase with a verb. The caller prepends the name of the metric. */
export const rangeText = (values: readonly Named[], unit: string): string =>
  extremesOf(values, unit).join(' ');
