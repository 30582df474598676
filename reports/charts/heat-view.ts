/** Prepares the data of a heat map: the value of each combination of two parameters, or the reason why it is missing. */
import { formatMissing } from '../../src/analysis/format.js';
import type { Row } from '../../src/analysis/results/result.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { isSaturated, type Level, mainLevel, rowAt, type Subject, subjectsOf } from './sweep-times.js';
import { varyingParameters } from './sweep-variants.js';

/** Maximum number of values per axis, so that cells stay visible. */
const VALUES_MAX = 100;

export interface Combination {
  /** Indices on the axes. */
  readonly x: number;
  readonly y: number;
  readonly value: number | null;
  /** Why there is no value; empty if there is one. */
  readonly why: string;
  /** Whether too many operations failed to measure the percentile. Such a cell is treated as the slowest. */
  readonly unmeasurable: boolean;
  readonly saturated: boolean;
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
  const [columns, rows] = [ordinals(result, across), ordinals(result, up)];
  const all = rows.flatMap((row, y) =>
    columns.map((column, x): Combination => {
      const point = result.points.find(({ at }) => at[across] === column && at[up] === row);
      const metric = point && rowAt(point, subject, level);
      const value = metric?.value ?? null;
      return {
        ...{ x, y, value, why: value === null ? whyNot(point, metric) : '' },
        unmeasurable: metric?.at_least_ms !== undefined,
        saturated: point !== undefined && isSaturated(point),
      };
    }),
  );
  const known = all.filter(({ value }) => value !== null);
  const busy = known.filter(({ saturated }) => saturated).length;
  if (known.length === 0) return undefined;
  return { across, up, subject, level, all, marksSaturated: busy > 0 && busy < known.length };
}

function whyNot(point: SweepPoint | undefined, row: Row | undefined): string {
  if (point === undefined) return 'not run';
  return formatMissing(row ?? {}, 'little room') ?? (point.lost.length > 0 ? 'lost' : 'none');
}

/** The indices of a parameter's values in display order: numbers ascending, and other values in their given order. */
export function ordinals(result: SweepResult, parameter: number): readonly number[] {
  const { values } = result.parameters[parameter]!;
  const all = values.map((_, i) => i).slice(0, VALUES_MAX);
  const numbers = values.every((value) => value.number !== null);
  return numbers ? all.sort((a, b) => values[a]!.number! - values[b]!.number! || a - b) : all;
}
