/** Draws the operations that ended per second as bars, stacked by outcome. */

import type { Spec } from '../../src/analysis/results/chart.js';
import type { SweepPoint } from '../../src/analysis/results/sweep.js';
import { highest, tidy } from './axes.js';
import { byName } from './frame.js';
import { OUTCOMES } from './theme.js';

/** The legend label of each outcome. A negative result, such as a failed compare-and-set, counts as a success. */
const REPORTED = { ok: 'succeeded', fail: 'rejected or failed', info: 'outcome unknown' } as const;
const KINDS = ['ok', 'fail', 'info'] as const;

type Window = NonNullable<SweepPoint['throughputOverTime']>[number];

/** Returns the highest total rate in any time window, or 1 if no operation ended. */
export function highestRate(rows: readonly Window[]): number {
  const totals = new Map<number, number>();
  for (const row of rows) totals.set(row.time_s, (totals.get(row.time_s) ?? 0) + row.rate_per_s);
  return highest([...totals.values()]) || 1;
}

/** Draws stacked bars of the outcomes. The y axis ends at `top` operations per second. */
export function bars(
  rows: readonly Window[],
  step: number,
  x: Spec,
  title: string,
  top = highestRate(rows),
): Spec {
  const values = rows
    .filter((row) => row.rate_per_s > 0)
    .map((row) => ({
      from_s: row.time_s,
      to_s: tidy(row.time_s + step, 12),
      outcome: REPORTED[row.outcome],
      order: KINDS.indexOf(row.outcome),
      rate_per_s: row.rate_per_s,
    }));
  const names = KINDS.map((kind) => REPORTED[kind]);
  const colors = KINDS.map((kind) => OUTCOMES[kind].color);
  return {
    data: { values },
    mark: { type: 'bar', binSpacing: 0, stroke: null },
    encoding: {
      x: { ...x, bin: 'binned' },
      x2: { field: 'to_s' },
      y: {
        field: 'rate_per_s',
        type: 'quantitative',
        stack: 'zero',
        // The domain is set explicitly, because a client group may have no completed operations.
        scale: { domain: [0, top], nice: true },
        axis: { title, tickCount: 5 },
      },
      order: { field: 'order', type: 'quantitative' },
      color: byName('outcome', names, 'outcome', colors),
    },
  };
}
