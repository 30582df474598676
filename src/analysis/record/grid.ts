/**
 * The time grid that all series of a run share.
 *
 * It has the windows of `metrics/windows.ts`, which are cut further wherever a phase begins or ends. A window and a phase
 * are therefore both exact sums of cells, and the number of cells does not depend on the duration.
 */

import type { Duration, Instant } from '../../kernel/time.js';
import { windowStep } from '../metrics/windows.js';

export interface Grid {
  readonly warmUp: Instant;
  readonly duration: Instant;
  /** The length of a window. */
  readonly step: Duration;
  /** The start of each cell, and then the duration. */
  readonly borders: readonly Instant[];
  /** The first cell of each window, and then the number of cells. */
  readonly firstCells: readonly number[];
}

/** From `from` up to, but not including, `to`. */
export interface Period {
  readonly from: Instant;
  readonly to: Instant;
}

export const ALL_TIME: Period = { from: 0, to: Infinity };

/** Further cuts are ignored. A phase that needs one is widened to whole cells. */
export const CUTS_MAX = 120;

/**
 * Builds the grid of a run. `cuts` are the instants at which phases begin or end, most important first.
 * `required` are the cuts that bounds need, which do not count towards `CUTS_MAX`.
 */
export function createGrid(
  {
    warmUp,
    duration,
    required = [],
  }: Pick<Grid, 'warmUp' | 'duration'> & { readonly required?: readonly Instant[] },
  cuts: readonly Instant[] = [],
  step = windowStep(duration),
): Grid {
  const inWindows = (all: readonly Instant[]) =>
    [...new Set(all)].filter((at) => at < duration && at % step > 0);
  const planned = inWindows([warmUp, ...cuts]).slice(0, CUTS_MAX);
  const pending = inWindows([...planned, ...required]).sort((a, b) => b - a);
  const borders: Instant[] = [];
  const firstCells: number[] = [];
  for (let at = 0; at < duration; at += step) {
    firstCells.push(borders.push(at) - 1);
    while ((pending.at(-1) ?? Infinity) < at + step) borders.push(pending.pop()!);
  }
  firstCells.push(borders.push(duration) - 1);
  return { warmUp, duration, step, borders, firstCells };
}

/** The index of the cell that contains an instant. All instants from the last border on share one cell. */
export function cellAt({ borders }: Pick<Grid, 'borders'>, at: Instant): number {
  let low = 0;
  for (let high = borders.length - 1; low < high;) {
    const middle = (low + high + 1) >> 1;
    if (borders[middle]! <= at) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** The period from the end of the warm-up to the duration. */
export const measuredPeriod = ({ warmUp, duration }: Pick<Grid, 'warmUp' | 'duration'>): Period => ({
  from: warmUp,
  to: duration,
});

/** The part of a grid that a shorter run would have. */
export function narrowed(grid: Grid, times: Pick<Grid, 'warmUp' | 'duration'>): Grid {
  const { from, to } = widened(grid, measuredPeriod(times));
  const last = cellAt(grid, to);
  const firstCells = [...grid.firstCells.filter((cell) => cell < last), last];
  return { ...grid, warmUp: from, duration: to, borders: grid.borders.slice(0, last + 1), firstCells };
}

/** The windows from the start of the run until `end`. */
export function windowsIn({ step, duration }: Grid, end = duration): Period[] {
  const windows: Period[] = [];
  for (let i = 0; i < Math.ceil(end / step); i++)
    windows.push({ from: i * step, to: Math.min(end, (i + 1) * step) });
  return windows;
}

/** The smallest period of whole cells that contains this one. */
export const widened = (grid: Pick<Grid, 'borders' | 'duration'>, { from, to }: Period): Period => ({
  from: grid.borders[cellAt(grid, from)]!,
  to: grid.borders[cellAt(grid, to - 1) + 1] ?? grid.duration,
});

/** The entries of a sparse list of cells that overlap a period. */
export function cellsIn<Cell>(
  grid: Pick<Grid, 'borders'>,
  cells: readonly (Cell | undefined)[],
  { from, to }: Period,
): Cell[] {
  if (to <= 0) return [];
  return cells.slice(cellAt(grid, from), cellAt(grid, to - 1) + 1).filter((cell) => cell !== undefined);
}
