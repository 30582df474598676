/** The table in the overview of a sweep: one short line per point, or one metric over two parameters. */

import type { ExpectationResult, MetricResult } from '../../src/analysis/results/result.js';
import { counterpart } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { comparedExpectations, failsAt, outcomeText, variantsAnswer } from '../charts/sweep-outcomes.js';
import { valueText, varyingParameters } from '../charts/sweep-variants.js';
import { listed } from '../charts/text.js';
import { lengthOf, timeText } from '../follow-up-text.js';
import { measuredCell } from './metric-cells.js';
import { type Overview, SIGNS } from './overview.js';
import { type Cell, left, right, type Table, table, verdictCell } from './page.js';
import { mainResourceTitle, pointMetrics, supportingMetrics } from './sweep-metrics.js';

/** Maximum number of columns in a table of two parameters. */
const ACROSS_MAX = 7;
const METRICS_MAX = 4;
const NAMED_MAX = 2;
/** With more points than this, a table lists only the points that have something to report. */
const LISTED_MAX = 20;

/** Returns the indices of the parameters that vary between points. If none varies, returns all indices. */
export function namingParameters(result: SweepResult): readonly number[] {
  const varying = varyingParameters(result);
  return varying.length > 0 ? varying : result.parameters.map((_, i) => i);
}

export function numbersOf(result: SweepResult): Overview['numbers'] {
  const compared = variantsAnswer(result) === undefined ? [] : comparedExpectations(result);
  if (compared.length > 0) return { table: variantTable(result, compared), noun: 'variant' };
  const grid = violationTable(result) === undefined ? twoWays(result) : undefined;
  if (grid !== undefined) return { table: grid, noun: 'row' };
  return { table: violationTable(result) ?? pointTable(result), noun: 'point' };
}

const notable = (
  { points }: SweepResult,
  isNotable: (point: SweepPoint) => boolean,
): readonly SweepPoint[] => (points.length > LISTED_MAX ? points.filter(isNotable) : points);

/** A maximum depends on the length of the runs, so chosen lengths that differ are part of the name of a point. */
function namesOf(result: SweepResult) {
  const lengthAt = ({ period }: SweepPoint) => (period ? timeText(lengthOf(period)) : '–');
  const hasLengths =
    new Set(result.points.map(lengthAt)).size > 1 &&
    result.points.some(
      ({ period, expectations }) => period?.isChosen && expectations?.some(({ metric }) => metric?.maximum),
    );
  return {
    columns: [
      ...namingParameters(result).map((i) => left(result.parameters[i]!.label, 20)),
      ...(hasLengths ? [right('measured', 20)] : []),
    ],
    cellsOf: (point: SweepPoint) => [
      ...namingParameters(result).map((i) => valueText(result, i, point.at[i])),
      ...(hasLengths ? [lengthAt(point)] : []),
    ],
  };
}

function pointTable(result: SweepResult): Table {
  const { statistics, main } = pointMetrics(result);
  const heaviest = statistics.toSorted((a, b) => b.weight - a.weight).slice(0, METRICS_MAX);
  const metrics = statistics.filter((each) => each === main || heaviest.includes(each));
  const { columns, cellsOf } = namesOf(result);
  const titles = titlesOf(mainResourceTitle(result.points));
  const hasVerdicts = result.verdict !== 'pass';
  return table(
    [
      ...columns,
      ...metrics.map(({ title, fullTitle, weight }) => right(fullTitle ?? titles[title] ?? title, weight)),
      ...(hasVerdicts ? [left('verdict', 9.5)] : []),
    ],
    notable(result, ({ verdict }) => verdict !== 'pass').map((point) => [
      ...cellsOf(point),
      ...metrics.map(({ rowOf }) => (point.seeds.length === 0 ? 'lost' : plainCell(rowOf(point)))),
      ...(hasVerdicts ? [verdictCell(point.verdict)] : []),
    ]),
  );
}

/** One column per expectation, with a mark where it fails. Remaining room goes to the usual metrics. */
function variantTable(result: SweepResult, compared: readonly ExpectationResult[]): Table {
  const { columns, cellsOf } = namesOf(result);
  const shown = compared.slice(0, METRICS_MAX);
  const usual = supportingMetrics(result, shown).slice(0, METRICS_MAX - shown.length);
  const titles = titlesOf(mainResourceTitle(result.points));
  const cell = (each: ExpectationResult, point: SweepPoint) => {
    const { metric } = counterpart(each, point.expectations) ?? {};
    const text = metric === undefined ? outcomeText(each, point) : withRate(briefText(metric), metric);
    return failsAt(each, point) ? `${SIGNS.fail} ${text}` : text;
  };
  return table(
    [
      ...columns,
      ...shown.map(({ text, metric }, i) => right(metric?.name ?? text, 15 - i)),
      ...usual.map(({ title, fullTitle, weight }) => right(fullTitle ?? titles[title] ?? title, weight / 2)),
      left('verdict', 9.5),
    ],
    notable(result, ({ verdict }) => verdict !== 'pass').map((point) => [
      ...cellsOf(point),
      ...shown.map((each) => cell(each, point)),
      ...usual.map(({ rowOf }) => briefText(rowOf(point))),
      verdictCell(point.verdict),
    ]),
  );
}

/** Column titles that are clear without a legend. */
const titlesOf = (resource = ''): Readonly<Record<string, string>> => ({
  'per s': 'successes/s',
  busy: `${resource} busy`,
  'at peak': 'busy at peak',
});

/** Appends `/s` to a rate. Cells normally omit this unit, but a column titled with an expectation does not state it. */
const withRate = (text: string, { unit, value }: MetricResult): string =>
  unit === '1/s' && value !== null ? `${text}/s` : text;

function briefText(row: Parameters<typeof measuredCell>[0]): string {
  const { text, brief = text } = measuredCell(row);
  return row?.value === null ? brief : text;
}

/** A cell without an interval or an abbreviation. */
function plainCell(row: Parameters<typeof measuredCell>[0]): Cell {
  return { text: measuredCell(row).text };
}

/** The conditions under `observe` that each point violates. */
function violationTable(result: SweepResult): Table | undefined {
  if (result.points.every(({ informational }) => informational.length === 0)) return undefined;
  const { columns, cellsOf } = namesOf(result);
  const rows = notable(result, ({ informational }) =>
    informational.some(({ finding }) => finding === 'fail'),
  ).map((point) => {
    const named = (finding: string) =>
      point.informational.filter((each) => each.finding === finding).map(({ text }) => text);
    const violated = named('fail');
    const unknown = named('inconclusive');
    const text = unknown.length > 0 ? `inconclusive: ${listed(unknown, NAMED_MAX)}` : 'none found';
    return [...cellsOf(point), listed(violated, NAMED_MAX) || text];
  });
  return table([...columns, left('violations', 10)], rows);
}

/** The main metric over two parameters, or `undefined` if that needs too many columns. */
function twoWays(result: SweepResult): Table | undefined {
  const { main } = pointMetrics(result);
  const axes = axesOf(result);
  if (axes === undefined || main === undefined) return undefined;
  const { column, line, across, down, pointAt } = axes;
  const label = (i: number) => result.parameters[i]!.label;
  const cell = (point: SweepPoint | undefined): string => {
    if (point === undefined) return 'not run';
    const { text } = plainCell(main.rowOf(point));
    return point.verdict === 'pass' ? text : `${SIGNS[point.verdict]} ${text}`;
  };
  return table(
    [
      `${main.fullTitle ?? main.title} by ${label(line)} (rows) and ${label(column)}`,
      ...across.map((x) => right(valueText(result, column, x).replace(/^poisson\((.+)\)$/, '$1'))),
    ],
    down.map((y) => [valueText(result, line, y), ...across.map((x) => cell(pointAt(x, y)))]),
  );
}

/** The axes of a table of two parameters. The parameter with fewer values supplies the columns. */
export function axesOf(result: SweepResult) {
  const varying = varyingParameters(result);
  if (varying.length !== 2) return undefined;
  const valuesOf = (i: number) => [...new Set(result.points.map(({ at }) => at[i]!))].sort((a, b) => a - b);
  const [first, second] = varying as [number, number];
  const [column, line] = valuesOf(first).length < valuesOf(second).length ? [first, second] : [second, first];
  const across = valuesOf(column);
  const down = valuesOf(line);
  const pointAt = (x: number, y: number) =>
    result.points.find(({ at }) => at[column] === x && at[line] === y);
  return across.length > ACROSS_MAX ? undefined : { column, line, across, down, pointAt };
}
