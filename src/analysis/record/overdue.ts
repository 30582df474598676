/**
 * Tells stalled work from the ordinary work that is in progress at the end of a run.
 *
 * Both count with their age, which is only a lower limit. That is harmless if the finished work shows how such work
 * ends. Work is overdue if more of it has reached some age than has finished after a comparable time. That time is the
 * power of two between a quarter and a half of the age. The margin is a choice: it keeps the oldest ordinary work of a
 * run from counting as overdue.
 */

import { highWord } from '../../kernel/math/bits.js';
import type { Duration, Instant } from '../../kernel/time.js';
import { cellAt, cellsIn, type Grid, measuredPeriod } from './grid.js';
import type { Cells, MeasureCell } from './time-series.js';

/** The binary exponent of a duration, or 0 below 1 ns. */
const magnitudeOf = (time: Duration): number => (time < 1 ? 0 : (highWord(time) >> 20) - 1023);

/**
 * The ages of the overdue work of a measure in the measured period.
 *
 * @param since the start of the last fault that outlasts the run. Earlier work says nothing about the system after it.
 */
export function overdueIn(grid: Grid, cells: Cells<MeasureCell>, since: Instant): readonly Duration[] {
  const ages = ([] as Duration[]).concat(
    ...cellsIn(grid, cells, measuredPeriod(grid)).map((cell) => cell.ages),
  );
  if (ages.length === 0) return [];
  const oldestFirst = new Float64Array(ages).sort().reverse();
  /** The number of finished values of at least each magnitude. */
  const atLeast = new Float64Array(64);
  for (let i = cellAt(grid, grid.warmUp); i < grid.borders.length - 1; i++) {
    const add = (time: Duration, count: number) => {
      if (grid.borders[i]! + time >= since) atLeast[magnitudeOf(time)]! += count;
    };
    for (const time of cells[i]?.values ?? []) add(time, 1);
    for (const { max, count } of cells[i]?.bins?.values() ?? []) add(max, count);
  }
  for (let i = atLeast.length - 2; i >= 0; i--) atLeast[i]! += atLeast[i + 1]!;
  const last = oldestFirst.findLastIndex((age, older) => older >= atLeast[magnitudeOf(age / 2)]!);
  // Spreading a typed array would box every number.
  return ages.slice(0, last + 1).map((_, i) => oldestFirst[i]!);
}
