/** What a query of the record returns. */

import { SECOND } from '../../kernel/time.js';
import type { SeriesIdentity } from '../results/phases.js';
import { cellAt, type Grid, type Period } from './grid.js';
import { factorOf } from './scale.js';
import type { Cells, TimeSeries } from './time-series.js';
import type { CellKind } from './track.js';

export interface Series extends SeriesIdentity {
  /** The value in a period of whole cells, or `undefined` if there was nothing to measure. */
  valueIn(period: Period): Value | undefined;
}

export interface Value {
  /** In the unit of the series. A percentile that falls on failed work is `Infinity`. */
  readonly value: number;
  /** The number of operations, attempts, samples or nodes from which the value is computed. */
  readonly population: number;
  /** If the value is that of the busiest node, the value of the idlest. */
  readonly idlest?: number;
  /** Set if work that had not ended with the run may raise the value. */
  readonly isLowerBound?: boolean;
}

/** Returns a function that defines the series of one subject. */
export const seriesFor =
  (subject: Pick<Series, 'source' | 'of' | 'group' | 'name'>) =>
  (
    statistic: string,
    label: string,
    unit: Series['unit'],
    valueIn: Series['valueIn'],
    signal?: Series['signal'],
  ): Series => ({
    ...subject,
    statistic,
    label,
    unit,
    ...(signal && { signal }),
    valueIn,
  });

export const quotient = (part: number, population: number): Value | undefined =>
  population > 0 ? { value: part / population, population } : undefined;

/** The recorded part of a period, in ns. */
export const lengthOf = ({ end }: TimeSeries, { from, to }: Period): number => Math.min(to, end) - from;

export function rateIn(record: TimeSeries, period: Period, count: number): Value | undefined {
  const time = lengthOf(record, period);
  return time > 0
    ? { value: (factorOf(record.scale) * count * SECOND) / time, population: count }
    : undefined;
}

/** Adds up the cells of several series in a period. */
export function totalIn<Cell>(
  kind: CellKind<Cell>,
  grid: Grid,
  all: readonly { readonly cells: Cells<Cell> }[],
  period: Period,
): Cell {
  const total = kind.create(period);
  if (period.to <= 0) return total;
  const last = cellAt(grid, period.to - 1);
  for (let i = cellAt(grid, period.from); i <= last; i++)
    for (const { cells } of all) if (cells[i] !== undefined) kind.merge(total, cells[i]!);
  return total;
}
