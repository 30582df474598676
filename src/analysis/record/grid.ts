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

/** The index of the cell that contains an instant. All instants from the duration on share one cell that no query reads. */
export function cellAt({ duration, step, borders, firstCells }: Grid, at: Instant): number {
  if (at >= duration) return borders.length - 1;
  let cell = at > 0 ? firstCells[Math.floor(at / step)]! : 0;
  while (at >= borders[cell + 1]!) cell++;
  return cell;
}

/** The smallest period of whole cells that contains this one. */
export const widened = (grid: Grid, { from, to }: Period): Period => ({
  from: grid.borders[cellAt(grid, from)]!,
  to: grid.borders[cellAt(grid, to - 1) + 1] ?? grid.duration,
});

/** The entries of a sparse list of cells that overlap a period. */
export function cellsIn<Cell>(grid: Grid, cells: readonly (Cell | undefined)[], period: Period): Cell[] {
  const last = cellAt(grid, Math.min(period.to, grid.duration) - 1);
  return cells.slice(cellAt(grid, period.from), last + 1).filter((cell) => cell !== undefined);
}

/** A list with an empty place for each cell. */
export const emptyCells = <Cell>({ borders }: Grid): (Cell | undefined)[] =>
  new Array<Cell | undefined>(borders.length).fill(undefined);
