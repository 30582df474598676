/** Reads the table of phases. */
import type { Result } from '../../src/analysis/results/result.js';

type Shown = Pick<Result, 'phases'>;

/** The cells of a row such as `db cores busiest`, or `undefined` if the table has no such row. */
export const cellsOf = ({ phases }: Shown, series: string) =>
  phases!.rows.find(({ of, name, statistic }) => `${of} ${name} ${statistic}` === series)?.values;

export const valuesOf = (result: Shown, series: string) => cellsOf(result, series)?.map(({ value }) => value);

/** The columns, such as `fault 2-7`. Times are in seconds. */
export const periodsOf = ({ phases }: Shown): string[] =>
  phases!.columns.map(({ kind, from_s, to_s }) => `${kind} ${from_s}-${to_s}`);
