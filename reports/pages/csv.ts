/** The CSV files of results. */

import { csvOf, line, table } from '../../src/analysis/csv.js';
import { type CheapestResult, type TestedDesign, testedDesign } from '../../src/analysis/results/cheapest.js';
import { type CacheRow, cacheRow } from '../../src/analysis/results/curves.js';
import { columnsOf } from '../../src/analysis/results/definition.js';
import type { HuntResult } from '../../src/analysis/results/hunt.js';
import { type Row, row } from '../../src/analysis/results/result.js';
import {
  type ComparedRow,
  comparedRow,
  type Search,
  type SizingStep,
  type SweepParameter,
  type SweepPoint,
  type SweepResult,
  sizingStep,
} from '../../src/analysis/results/sweep.js';

const COLUMNS = columnsOf(row);

const RARE_MARKS: readonly string[] = ['isKeyClass', 'isLowerBound', 'a_isLowerBound', 'b_isLowerBound'];

/** Omits the column of a rare mark unless a row has that mark. */
const columnsFor = <C extends string>(columns: readonly C[], rows: readonly object[]): readonly C[] =>
  columns.filter((column) => !RARE_MARKS.includes(column) || rows.some((each) => column in each));

export const rowsCsv = (rows: readonly Row[]): string => csvOf<Row>(columnsFor(COLUMNS, rows))(rows);
export const cacheCsv = csvOf<CacheRow>(columnsOf(cacheRow));
export const comparisonCsv = (rows: readonly ComparedRow[]): string =>
  csvOf<ComparedRow>(columnsFor(columnsOf(comparedRow), rows))(rows);

/**
 * The CSV of all points of a sweep. Each row starts with the parameter values, written as numbers where they are
 * numeric.
 */
export const sweepCsv = (result: SweepResult): string => [...sweepLines(result, result.points)].join('');

/** Like `sweepCsv`, but yields one point at a time, because the whole file may not fit into memory. */
export function* sweepLines(
  { parameters, points: listed }: SweepResult,
  points: Iterable<SweepPoint>,
): Iterable<string> {
  const columns = columnsFor(
    COLUMNS,
    listed.flatMap(({ rows }) => rows),
  );
  yield line([...parameters.map(columnOf), 'verdict', ...columns]);
  for (const { at, verdict, rows } of points) {
    const values = parameters
      .map(({ values: all }, i) => all[at[i] ?? -1])
      .map((it) => it?.number ?? it?.text);
    yield rows.map((each) => line([...values, verdict, ...columns.map((column) => each[column])])).join('');
  }
}

const CHECKED = ['expectation', 'finding', 'seed', 'against', 'runs', 'checked', 'observed'] as const;

/** Yields the CSV lines of the `observe` expectations. The column `against` counts the runs that did not pass. */
export function* informationalLines(
  parameters: readonly SweepParameter[],
  points: Iterable<SweepPoint>,
): Iterable<string> {
  yield line([...parameters.map(columnOf), ...CHECKED]);
  for (const { at, seeds: runs, informational } of points) {
    const values = parameters.map(({ values: all }, i) => all[at[i] ?? -1]?.text);
    for (const { text, finding, seeds, checked: count, observed } of informational)
      yield line([...values, text, finding, seeds[0], seeds.length, runs.length, count, observed]);
  }
}

/** A tested design has the columns of a step, and the interval of its cost. The tested values come before them. */
const TESTED = columnsOf(testedDesign).filter((key) => key !== 'text');

/** One line per value or design that a search has tested. */
export function sizingCsv(result: Search | CheapestResult): string {
  const isGrid = 'parameters' in result;
  const tested: readonly Partial<SizingStep & TestedDesign>[] = result.variants;
  const columns = columnsFor(TESTED, tested).filter((key) => isGrid || key in sizingStep.shape);
  return table(
    [...(isGrid ? result.parameters.map(({ path }) => path) : [columnOf(result.parameter)]), ...columns],
    tested.map((each) => [...(each.values ?? [each.number]), ...columns.map((column) => each[column])]),
  );
}

const SUFFIX: ReadonlyMap<string, string> = new Map([
  ['1/s', '_per_s'],
  ['bytes/s', '_bytes_per_s'],
  ['count', ''],
]);

/** The column name for a parameter and its unit, such as `users_arrivals_per_s`. */
function columnOf({ label, unit }: Pick<SweepParameter, 'label' | 'unit'>): string {
  const suffix = unit === null ? '' : (SUFFIX.get(unit) ?? `_${unit}`);
  return `${label.replaceAll(/[^\w]+/g, '_')}${suffix}`;
}

const COVERED = ['kind', 'name', 'during', 'runs', 'of'] as const;

/** How many of the runs reached a condition, had a kind of fault, or failed. */
export function huntCsv({ conditions, faults, failures, seeds }: HuntResult): string {
  const drawn = new Map(faults.map(({ kind, drawn: runs }) => [kind, runs]));
  return table(COVERED, [
    ...failures.map((each) => ['failure', each.signature, '', each.seeds.length, seeds.done]),
    ...conditions.flatMap(({ group, condition, seeds: runs, during }) => [
      ['condition', `${group}: ${condition}`, '', runs, seeds.done],
      ...during.map((each) => [
        'condition',
        `${group}: ${condition}`,
        each.kind,
        each.seeds,
        drawn.get(each.kind),
      ]),
    ]),
    ...faults.map(({ kind, hit, drawn: runs }) => ['fault hit', kind, '', hit, runs]),
  ]);
}
