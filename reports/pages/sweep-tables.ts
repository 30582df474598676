/** The tables of a sweep: one line per point, or one metric over two parameters. */

import type { ExpectationResult, MetricResult } from '../../src/analysis/results/result.js';
import { counterpart } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { comparedExpectations, failsAt, outcomeText, variantsAnswer } from '../charts/sweep-outcomes.js';
import { parameterTitle, valueText, varyingParameters } from '../charts/sweep-variants.js';
import { counted, listed } from '../charts/text.js';
import { lengthOf, timeText } from '../follow-up-text.js';
import { reasonText } from '../reason-text.js';
import { measuredCell, withKey } from './metric-cells.js';
import { type Overview, SIGNS } from './overview.js';
import {
  type Block,
  type Cell,
  capped,
  left,
  note,
  only,
  paragraph,
  right,
  type Table,
  table,
  titled,
  verdictCell,
} from './page.js';
import { column, runsColumn, type StudyColumn, studyTable, verdictColumn } from './study-table.js';
import {
  mainResourceTitle,
  type PointMetric,
  type PointMetrics,
  pointMetrics,
  steadinessNotes,
  supportingMetrics,
} from './sweep-metrics.js';

/** Maximum number of points that are not collapsed. */
const OPEN_MAX = 40;
const POINTS_MAX = 1000;
const LOST_MAX = 100;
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
  isNotable = ({ verdict }: SweepPoint) => verdict !== 'pass',
): readonly SweepPoint[] => (points.length > LISTED_MAX ? points.filter(isNotable) : points);

/** A maximum depends on the length of the runs, so chosen lengths that differ are part of the name of a point. */
function namesOf(result: SweepResult) {
  const lengthAt = ({ period }: SweepPoint) => (period ? timeText(lengthOf(period)) : '–');
  const hasLengths =
    new Set(result.points.map(lengthAt)).size > 1 &&
    result.points.some(
      ({ period, expectations }) => period?.isChosen && expectations.some(({ metric }) => metric?.maximum),
    );
  return [...parameterColumns(result), ...(hasLengths ? [column(right('measured', 20), lengthAt)] : [])];
}

const parameterColumns = (result: SweepResult): StudyColumn<SweepPoint>[] =>
  namingParameters(result).map((i) =>
    column(left(result.parameters[i]!.label, 20), ({ at }) => valueText(result, i, at[i])),
  );

const VERDICT = verdictColumn(undefined, left('verdict', 9.5));

/** Runs end when the bounds are decided. Other metrics may need longer, which would only cast doubt on the verdict. */
const isUnmeasuredAtPass = ({ points }: SweepResult, { rowOf }: PointMetric): boolean =>
  points.some(
    (point) =>
      point.verdict === 'pass' && point.expectations.length > 0 && rowOf(point)?.missing === 'too short',
  );

function pointTable(result: SweepResult): Table {
  const { statistics, main } = pointMetrics(result);
  const heaviest = statistics
    .filter((each) => !isUnmeasuredAtPass(result, each))
    .sort((a, b) => b.weight - a.weight)
    .slice(0, METRICS_MAX);
  const metrics = statistics.filter((each) => each === main || heaviest.includes(each));
  const titleOf = titlesOf(mainResourceTitle(result.points));
  return studyTable(notable(result), [
    ...namesOf(result),
    ...metrics.map((each) =>
      column<SweepPoint>(right(titleOf(each), each.weight), (point) => pointCell(each, point).text),
    ),
    ...(result.verdict === 'pass' ? [] : [VERDICT]),
  ]);
}

/** One column per expectation, with a mark where it fails. Remaining room goes to the usual metrics. */
function variantTable(result: SweepResult, compared: readonly ExpectationResult[]): Table {
  const shown = compared.slice(0, METRICS_MAX);
  const usual = supportingMetrics(result, shown)
    .filter((each) => !isUnmeasuredAtPass(result, each))
    .slice(0, METRICS_MAX - shown.length);
  const titleOf = titlesOf(mainResourceTitle(result.points));
  const cell = (each: ExpectationResult) => (point: SweepPoint) => {
    const { metric } = counterpart(each, point.expectations) ?? {};
    const text = metric === undefined ? outcomeText(each, point) : withRate(briefText(metric), metric);
    return failsAt(each, point) ? `${SIGNS.fail} ${text}` : text;
  };
  return studyTable(notable(result), [
    ...namesOf(result),
    ...shown.map((each, i) => column(right(each.metric?.name ?? each.text, 15 - i), cell(each))),
    ...usual.map((each) =>
      column<SweepPoint>(right(titleOf(each), each.weight / 2), (point) => briefText(each.rowOf(point))),
    ),
    VERDICT,
  ]);
}

/** Column titles that are clear without a legend. */
const titlesOf =
  (resource = '') =>
  ({ title, fullTitle }: PointMetric): string =>
    fullTitle ??
    { 'per s': 'successes/s', busy: `${resource} busy`, 'at peak': 'busy at peak' }[title] ??
    title;

/** Appends `/s` to a rate. Cells normally omit this unit, but a column titled with an expectation does not state it. */
const withRate = (text: string, { unit, value }: MetricResult): string =>
  unit === '1/s' && value !== null ? `${text}/s` : text;

function briefText(row: Parameters<typeof measuredCell>[0]): string {
  const { text, brief = text } = measuredCell(row);
  return row?.value === null ? brief : text;
}

const pointCell = ({ rowOf }: PointMetric, point: SweepPoint): Cell =>
  point.seeds.length === 0 ? { text: 'lost' } : measuredCell(rowOf(point));

/** The conditions under `observe` that each point violates. */
function violationTable(result: SweepResult): Table | undefined {
  if (result.points.every(({ informational }) => informational.length === 0)) return undefined;
  const named = ({ informational }: SweepPoint, finding: string) =>
    listed(
      informational.flatMap((each) => (each.finding === finding ? each.text : [])),
      NAMED_MAX,
    );
  const violations = column<SweepPoint>(left('violations', 10), (point) => {
    const unknown = named(point, 'inconclusive');
    return named(point, 'fail') || (unknown ? `inconclusive: ${unknown}` : 'none found');
  });
  const points = notable(result, (point) => named(point, 'fail') !== '');
  return studyTable(points, [...namesOf(result), violations]);
}

/** The main metric over two parameters, or `undefined` if that needs too many columns. */
function twoWays(result: SweepResult): Table | undefined {
  const { main } = pointMetrics(result);
  if (main === undefined) return undefined;
  const grid = gridOf(result, (point) => {
    const { text } = measuredCell(main.rowOf(point));
    return point.verdict === 'pass' ? text : `${SIGNS[point.verdict]} ${text}`;
  });
  if (grid === undefined) return undefined;
  const corner = `${main.fullTitle ?? main.title} by ${grid.down} (rows) and ${grid.across}`;
  return table([corner, ...grid.titles.map((text) => right(rateIn(text) ?? text))], grid.rows);
}

/** A terminal has room for more columns of `400/s` than of `poisson(400/s)`. */
const rateIn = (text: string) => /^poisson\((.+)\)$/.exec(text)?.[1];

/** The labels and cells of a table of two parameters. The parameter with fewer values supplies the columns. */
function gridOf(result: SweepResult, cellOf: (point: SweepPoint) => Cell | string) {
  const varying = varyingParameters(result);
  if (varying.length !== 2) return undefined;
  const valuesOf = (i: number) => [...new Set(result.points.map(({ at }) => at[i]!))].sort((a, b) => a - b);
  const [first, second] = varying as [number, number];
  const [across, down] = valuesOf(first).length < valuesOf(second).length ? [first, second] : [second, first];
  const xs = valuesOf(across);
  if (xs.length > ACROSS_MAX) return undefined;
  const cellAt = (x: number, y: number) => {
    const point = result.points.find(({ at }) => at[across] === x && at[down] === y);
    return point === undefined ? 'not run' : cellOf(point);
  };
  return {
    across: result.parameters[across]!.label,
    down: result.parameters[down]!.label,
    titles: xs.map((x) => valueText(result, across, x)),
    rows: valuesOf(down).map((y) => [valueText(result, down, y), ...xs.map((x) => cellAt(x, y))]),
  };
}

export function pointTables(result: SweepResult): Block[] {
  if (result.points.length === 0) return [paragraph('No point was completed.')];
  const metrics = pointMetrics(result);
  const grid = gridBlocks(result, metrics);
  const list = everyPoint(result, metrics);
  return titled('Points', [...grid, ...(grid.length > 0 ? only('pages', list) : list)]);
}

/** Builds a table of one metric over two parameters. Returns no blocks if there would be too many columns. */
function gridBlocks(result: SweepResult, { main, what, isBounded }: PointMetrics): Block[] {
  const grid = main && gridOf(result, (point) => metricCell(point, main.rowOf(point)));
  if (grid === undefined || main === undefined) return [];
  const { across, down, titles, rows } = grid;
  const briefs = titles.every(rateIn) ? titles.map(rateIn) : titles;
  const columns = [down, ...titles.map((text, i) => right(text, 5, { brief: briefs[i]! }))];
  const title = `${main.title}${what === undefined || isBounded ? '' : ` ${what}`}, columns: ${across}`;
  return [paragraph(title), ...withKey(table(columns, rows))];
}

function everyPoint(result: SweepResult, { statistics: metrics, what, main }: PointMetrics): Block[] {
  const points = studyTable(result.points, [
    ...parameterColumns(result),
    ...metrics.map((each) => {
      const more = each === main ? { interval: `95 % CI of ${main.title}` } : {};
      return column<SweepPoint>(right(each.title, each.weight, more), (point) => pointCell(each, point));
    }),
    column(left('verdict', result.verdict === 'pass' ? 0 : 9.5), ({ verdict, reasons: [first] }) =>
      verdictCell(verdict, first && { small: reasonText(first), brief: verdict.toUpperCase() }),
    ),
    runsColumn(right('runs', 0)),
  ]);
  const times = what === undefined ? '' : `Times are the ${what}. `;
  const busy = mainResourceTitle(result.points);
  const peak = metrics.some(({ title }) => title === 'at peak')
    ? '. At peak: its utilisation in the busiest time window'
    : '';
  const notes = [
    ...steadinessNotes(result.points).map((text) => note(text)),
    note(
      `${times}Per s: successful operations per second${busy === undefined ? '' : `. Busy: utilisation of ${busy}`}${peak}.`,
    ),
    note(
      'Parentheses show the 95 % confidence interval over the runs. rows.csv lists every metric.',
      'pages',
    ),
  ];
  if (points.rows.length <= OPEN_MAX) return [...withKey(points), ...notes];
  const summary = `All ${counted(points.rows.length, 'point')}`;
  return [{ kind: 'details', summary, blocks: capped(points, POINTS_MAX) }, ...notes];
}

export function lostRuns(result: SweepResult): Block[] {
  const varying = namingParameters(result);
  const rows = result.points.flatMap((point) =>
    point.lost.map(({ seed, why }) => [...varying.map((i) => valueText(result, i, point.at[i])), seed, why]),
  );
  const columns = [...varying.map((i) => parameterTitle(result.parameters[i]!)), 'seed', 'reason'];
  return titled('Lost runs', capped(table(columns, rows), LOST_MAX));
}

/** A value, or the reason why it is missing. The cell is marked if the point did not pass. */
function metricCell(point: SweepPoint, row: Parameters<typeof measuredCell>[0]): Cell {
  if (row === undefined && point.lost.length > 0) return { text: 'lost' };
  const cell = measuredCell(row);
  if (point.verdict === 'pass' || row?.value == null) return cell;
  return { ...cell, text: `${cell.text}!`, brief: `${cell.brief ?? cell.text}!` };
}
