/** Prepares the data of a heat map: the value of each combination of two parameters, or the reason why it is missing. */

import type { Row } from '../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import {
  isSaturated,
  type Level,
  mainLevel,
  populationName,
  rowAt,
  type Subject,
  subjectsOf,
} from './sweep-times.js';
import { boundOn, errorsOf, measuredText, withDecidingValue } from './sweep-values.js';
import { varyingParameters } from './sweep-variants.js';
import { isFailure, isUnbounded } from './unmeasured.js';

/** Maximum number of values per axis, so that cells stay visible. */
const VALUES_MAX = 100;

export interface Combination {
  /** Indices on the axes. */
  readonly x: number;
  readonly y: number;
  readonly value: number | null;
  /** The error rate or another reason why there is no value; empty if there is one. */
  readonly why: string;
  /** Whether the percentile cannot be measured because operations fail or a backlog grows. */
  readonly unmeasurable: boolean;
  readonly saturated: boolean;
  /** Whether the runs leave open on which side of its bound the value lies. */
  readonly isUndecided: boolean;
}

export interface HeatView {
  /** Indices of the parameters on both axes. */
  readonly across: number;
  readonly up: number;
  readonly subject: Subject;
  readonly level: Level;
  /** All combinations of values, including those that were not run. */
  readonly all: readonly Combination[];
  /** Whether to mark the cells whose servers are saturated. They are not marked if every cell is saturated. */
  readonly marksSaturated: boolean;
  /** The upper bound that an expectation sets on the percentile, in ms. */
  readonly limit: number | undefined;
}

/**
 * Builds the data of a heat map. Returns `undefined` unless exactly two parameters vary and some combination has a
 * value.
 */
export function heatView(result: SweepResult): HeatView | undefined {
  const [subject] = subjectsOf(result);
  const varying = varyingParameters(result);
  if (varying.length !== 2 || subject === undefined) return undefined;
  const count = (i: number) => new Set(result.points.map(({ at }) => at[i])).size;
  // The parameter with more values is horizontal.
  const [across, up] = varying.toSorted((a, b) => count(b) - count(a)) as [number, number];
  const level = mainLevel(result.points, subject);
  const columns = ordinals(result, across);
  const rows = ordinals(result, up);
  const all = rows.flatMap((row, y) =>
    columns.map((column, x): Combination => {
      const point = result.points.find(({ at }) => at[across] === column && at[up] === row);
      const own = point && rowAt(point, subject, level);
      const metric = own && withDecidingValue(own, point);
      const value = metric?.value ?? null;
      return {
        x,
        y,
        value,
        why: value === null ? whyNot(point, metric, subject) : '',
        unmeasurable: isUnbounded(metric?.missing),
        saturated: point !== undefined && isSaturated(point),
        isUndecided: boundOn(own, point?.expectations)?.verdict === 'inconclusive',
      };
    }),
  );
  const known = all.filter(({ value }) => value !== null);
  const busy = known.filter(({ saturated }) => saturated).length;
  if (known.length === 0) return undefined;
  const stated = result.limits?.find(
    ({ client }) => subject.metric === 'latency' && client === populationName(subject),
  );
  const limit =
    stated !== undefined && level === 0.99
      ? stated.limit_ms
      : result.points
          .map((point) => boundOn(rowAt(point, subject, level), point.expectations)?.metric)
          .find((metric) => metric?.better === 'lower')?.bound;
  return { across, up, subject, level, all, limit, marksSaturated: busy > 0 && busy < known.length };
}

function whyNot(point: SweepPoint | undefined, row: Row | undefined, { of }: Subject): string {
  if (point === undefined) return 'not run';
  const errors = errorsOf(of)(point)?.value;
  if (isFailure(row?.missing))
    return errors == null ? 'failed' : `${measuredText(Number(errors.toPrecision(2)), 'ratio')} fail`;
  return row?.missing ?? (point.lost.length > 0 ? 'lost' : 'none');
}

/** The indices of a parameter's values in display order: numbers ascending, and other values in their given order. */
export function ordinals(result: SweepResult, parameter: number): readonly number[] {
  const { values } = result.parameters[parameter]!;
  const all = values.map((_, i) => i).slice(0, VALUES_MAX);
  const numbers = values.every((value) => value.number !== null);
  return numbers ? all.sort((a, b) => values[a]!.number! - values[b]!.number! || a - b) : all;
}
