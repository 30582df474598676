/** Chooses the expectation that a comparison, a sweep or a sensitivity analysis is about. */
import { currencyOf } from '../cost.js';
import type { ExpectationResult, MetricResult } from './result.js';

type Variants = readonly (readonly ExpectationResult[])[];

/**
 * Picks the most informative expectation. The order of preference is: an expectation that fails in only some variants,
 * one that fails in all, one whose verdicts differ, the bound whose metric differs most, and the first bound.
 *
 * @param variants the expectations of each design or point
 * @param differs whether a metric differs significantly between variants; the default tests for disjoint intervals
 */
export function subjectOf(
  variants: Variants,
  differs = (metric: MetricResult) => areApart(metricsLike(metric, variants)),
): ExpectationResult | undefined {
  const all = [...new Map(variants.flat().map((each) => [each.text, each])).values()];
  const verdictsOf = (one: ExpectationResult) =>
    variants.flatMap((own) => counterpart(one, own)?.verdict ?? []);
  const failing = costsLast(all.filter((each) => verdictsOf(each).includes('fail')));
  const bounded = all.filter(({ metric }) => metric !== undefined);
  const spreadOf = ({ metric }: ExpectationResult) => spread(metricsLike(metric!, variants));
  return (
    failing.find((each) => new Set(verdictsOf(each)).size > 1) ??
    failing[0] ??
    all.find((each) => new Set(verdictsOf(each)).size > 1) ??
    bounded.filter(({ metric }) => differs(metric!)).sort((a, b) => spreadOf(b) - spreadOf(a))[0] ??
    bounded[0]
  );
}

export const isCost = ({ metric }: Pick<ExpectationResult, 'metric'>): boolean =>
  currencyOf(metric?.unit ?? '') !== undefined;

/** Moves the bounds on cost to the end. The cost of a system that does not do its work says little. */
export const costsLast = <T extends Pick<ExpectationResult, 'metric'>>(all: readonly T[]): T[] =>
  all.toSorted((a, b) => Number(isCost(a)) - Number(isCost(b)));

/** Whether the failure of another expectation is explained first, because this one had nothing to check or bounds the cost. */
export function isOvershadowed(
  all: readonly Pick<ExpectationResult, 'verdict' | 'checked' | 'metric'>[],
  index: number,
): boolean {
  const own = all[index];
  if (own === undefined) return false;
  const failed = all.filter(({ verdict, checked }) => verdict === 'fail' && checked > 0);
  return own.checked === 0 ? failed.length > 0 : isCost(own) && !failed.every(isCost);
}

/** Like {@link subjectOf}, but considers only expectations that have a metric. */
export const boundedSubjectOf = (variants: Variants, differs?: (metric: MetricResult) => boolean) =>
  subjectOf(
    variants.map((own) => own.filter(({ metric }) => metric !== undefined)),
    differs,
  );

/**
 * The expectations whose metric has a value, starting with the one that uses the largest share of its bound. Costs come
 * last, because a budget that is nearly used is not a risk.
 */
const tightestFirst = (expectations: readonly ExpectationResult[]): ExpectationResult[] =>
  expectations
    .filter(({ metric }) => metric?.value != null)
    .sort((a, b) => usedShare(b.metric!) - usedShare(a.metric!));

/** For a share such as availability, this is the part of the error budget that is used. */
export function usedShare({ value, bound, better, unit }: MetricResult): number {
  if (currencyOf(unit) !== undefined && value! < bound) return -1;
  const [used, allowed] =
    better === 'lower' ? [value!, bound] : unit === 'ratio' ? [1 - value!, 1 - bound] : [bound, value!];
  return allowed > 0 ? used / allowed : 0;
}

/** Finds the matching expectation in another variant, where it may have a different bound. */
export const counterpart = (
  { text, metric }: ExpectationResult,
  others: readonly ExpectationResult[] = [],
): ExpectationResult | undefined =>
  others.find((each) => each.text === text) ??
  others.find((each) => metric !== undefined && each.metric?.name === metric.name);

/** Whether this row of results contains the metric. */
export const isRowOf = ({ row: key }: Pick<MetricResult, 'row'>, row: MetricResult['row']): boolean =>
  row.metric === key.metric &&
  row.of === key.of &&
  row.operation === key.operation &&
  row.quantile === key.quantile;

const metricsLike = ({ name }: MetricResult, variants: Variants): readonly MetricResult[] =>
  variants.flatMap((own) => own.find(({ metric }) => metric?.name === name)?.metric ?? []);

function areApart(metrics: readonly MetricResult[]): boolean {
  const lowest = metrics.reduce((least, { ciHigh }) => Math.min(least, ciHigh ?? Infinity), Infinity);
  return metrics.some(({ ciLow }) => ciLow !== null && ciLow > lowest);
}

/** Returns the difference between the highest and lowest value, divided by the largest magnitude. */
function spread(metrics: readonly MetricResult[]): number {
  const values = metrics.flatMap(({ value }) => value ?? []).sort((a, b) => a - b);
  const low = values[0] ?? 0;
  const high = values.at(-1) ?? 0;
  return high === low ? 0 : (high - low) / Math.max(Math.abs(low), Math.abs(high));
}

/**
 * Sorts passing expectations for a report. The first expectation that is not about cost leads, and the others follow
 * with the closest to its bound first.
 */
export function inReportOrder(expectations: readonly ExpectationResult[]): ExpectationResult[] {
  const first = expectations.filter((each) => !isCost(each)).slice(0, 1);
  return [...new Set([...first, ...tightestFirst(expectations), ...expectations])];
}

/** Whether the value lies beyond its bound, whatever its interval. */
export const isViolated = ({ value, bound, better }: MetricResult): boolean =>
  value !== null && (better === 'lower' ? value > bound : value < bound);

/** The largest share of the runs that may violate a bound on a maximum. */
export const VIOLATING_SHARE_MAX = 0.1;

/** The same in words, which follow the value of a maximum. */
export const IN_MOST_RUNS = 'or better in 9 runs of 10';

/** From this utilisation on, a resource counts as saturated. A few runs cannot tell it from a slight overload. */
export const SATURATED = 0.95;
