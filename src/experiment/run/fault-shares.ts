/** The share of the operations that succeeded during each fault of a run. It is a query of the record. */

import { widened } from '../../analysis/record/grid.js';
import { populationsOf } from '../../analysis/record/series.js';
import { groupRepeated } from '../../analysis/results/repeated.js';
import { isIdle, type RunRecord } from '../../analysis/run-record.js';
import { sumOf } from '../../kernel/collect.js';
import type { Scenario } from '../../scenario/scenario.js';

export interface FaultShare {
  /** The fault, or all its repetitions. */
  readonly text: string;
  /** The client groups with operations that were due while the fault had an effect. */
  readonly clients: readonly { readonly name: string; readonly succeeded: number }[];
}

export function faultSharesOf(
  { warmUp, duration }: Scenario,
  { faults, timeSeries }: RunRecord,
): FaultShare[] {
  const clients = populationsOf(timeSeries).filter(({ kind, isPart }) => kind === 'client' && !isPart);
  return groupRepeated(faults).map(({ text, occurrences }) => {
    const periods = occurrences
      .filter((each) => !isIdle(each))
      .map(({ from, to }) => ({ from: Math.max(from, warmUp), to: Math.min(to, duration) }))
      .filter(({ from, to }) => from < to)
      .map((period) => widened(timeSeries.grid, period));
    return {
      text,
      clients: clients.flatMap(({ of: name, cellsIn }) => {
        const cells = [...new Set(periods.flatMap(cellsIn))];
        const due = sumOf(cells, (cell) => cell.due);
        return due === 0 ? [] : { name, succeeded: 1 - sumOf(cells, ({ failed }) => failed) / due };
      }),
    };
  });
}
