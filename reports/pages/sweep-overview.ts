/** The overview of a sweep: the main finding, where each expectation holds, and one short line per point. */

import { counterpart } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { worst } from '../../src/analysis/verdict.js';
import { pointsDone, settingsText, valueText, varyingParameters } from '../charts/sweep-variants.js';
import { counted, listed } from '../charts/text.js';
import { measuredCell } from './metric-cells.js';
import { type Check, command, type Overview, remark, SIGNS, sentence, worstFirst } from './overview.js';
import { type Cell, left, right, type Table, table, verdictCell } from './page.js';
import { pointMetrics, steadinessNotes } from './sweep-metrics.js';

/** Maximum number of columns in a table of two parameters. */
const ACROSS_MAX = 7;
const METRICS_MAX = 4;
const NAMED_MAX = 2;

/** Returns the indices of the parameters that vary between points. If none varies, returns all indices. */
export function namingParameters(result: SweepResult): readonly number[] {
  const varying = varyingParameters(result);
  return varying.length > 0 ? varying : result.parameters.map((_, i) => i);
}

/**
 * @param found the findings of the charts, most important first
 * @param verdict the verdict as a sentence, and the reasons why points did not pass
 */
export function sweepOverview(
  result: SweepResult,
  found: readonly string[],
  verdict: { readonly text: string; readonly reasons: readonly string[] },
): Pick<Overview, 'verdict' | 'answer' | 'warnings' | 'checks' | 'numbers' | 'findings' | 'steps'> {
  const { points, pointsAll } = result;
  const undone = pointsAll - pointsDone(result);
  const lost = points.reduce((sum, point) => sum + point.lost.length, 0);
  const [replay] = points.flatMap(({ informational }) => informational.flatMap((each) => each.replay ?? []));
  const [answer = verdict.text, ...others] = found;
  const [reason, ...reasons] = verdict.reasons.map((text) => remark('Reason', text));
  const findings = others.map((text) => remark('Finding', text));
  return {
    verdict: result.verdict,
    answer: sentence(answer),
    warnings: [
      ...(undone > 0 ? [`only ${pointsDone(result)} of ${counted(pointsAll, 'point')} were run`] : []),
      ...(lost > 0 ? [`${counted(lost, 'run')} ended with an internal error`] : []),
      ...(result.unlisted ? [`the findings use a coarser grid of ${counted(points.length, 'point')}`] : []),
      ...steadinessNotes(points),
    ].map(sentence),
    checks: checksOf(result),
    numbers: points.length === 0 ? undefined : numbersOf(result),
    findings: reason === undefined ? findings : [reason, ...reasons, ...findings],
    steps: replay === undefined ? [] : [command('Replay', replay)],
  };
}

/** Each expectation, with the points at which it does not hold. */
function checksOf(result: SweepResult): Check[] {
  const { points } = result;
  const first = points.find(({ expectations }) => expectations !== undefined)?.expectations ?? [];
  const checks = first.map((expectation): Check => {
    const verdictAt = (point: SweepPoint) => counterpart(expectation, point.expectations)?.verdict;
    const evaluated = points.filter((point) => verdictAt(point) !== undefined);
    const verdict = worst(evaluated.map((point) => verdictAt(point)!));
    const at = evaluated.filter((point) => verdictAt(point) === verdict);
    const names = at.map((point) => settingsText(result, namingParameters(result), point.at, true));
    const where = verdict === 'pass' || at.length > NAMED_MAX ? '' : `: ${names.join('; ')}`;
    const verb = { pass: 'holds', fail: 'fails', inconclusive: 'is inconclusive' }[verdict];
    const observed = `${verb} at ${at.length} of ${counted(evaluated.length, 'point')}${where}`;
    return { verdict, text: expectation.text, observed };
  });
  return worstFirst(checks);
}

function numbersOf(result: SweepResult): Overview['numbers'] {
  const grid = violationTable(result) === undefined ? twoWays(result) : undefined;
  if (grid !== undefined) return { table: grid, noun: 'row' };
  return { table: violationTable(result) ?? pointTable(result), noun: 'point' };
}

const namesOf = (result: SweepResult) => ({
  columns: namingParameters(result).map((i) => left(result.parameters[i]!.label, 20)),
  cellsOf: ({ at }: SweepPoint) => namingParameters(result).map((i) => valueText(result, i, at[i])),
});

function pointTable(result: SweepResult): Table {
  const { statistics, main } = pointMetrics(result);
  const heaviest = statistics.toSorted((a, b) => b.weight - a.weight).slice(0, METRICS_MAX);
  const metrics = statistics.filter((each) => each === main || heaviest.includes(each));
  const { columns, cellsOf } = namesOf(result);
  const hasVerdicts = result.verdict !== 'pass';
  return table(
    [
      ...columns,
      ...metrics.map(({ title, weight }) => right(TITLES[title] ?? title, weight)),
      ...(hasVerdicts ? [left('verdict', 9.5)] : []),
    ],
    result.points.map((point) => [
      ...cellsOf(point),
      ...metrics.map(({ rowOf }) => (point.seeds.length === 0 ? 'lost' : plainCell(rowOf(point)))),
      ...(hasVerdicts ? [verdictCell(point.verdict)] : []),
    ]),
  );
}

/** Column titles that need no key. */
const TITLES: Readonly<Record<string, string>> = {
  'per s': 'successes/s',
  busy: 'utilisation',
  'at peak': 'peak utilisation',
};

/** A cell without an interval or an abbreviation. */
function plainCell(row: Parameters<typeof measuredCell>[0]): Cell {
  return { text: measuredCell(row).text };
}

/** The conditions under `observe` that each point violates. */
function violationTable(result: SweepResult): Table | undefined {
  if (result.points.every(({ informational }) => informational.length === 0)) return undefined;
  const { columns, cellsOf } = namesOf(result);
  const rows = result.points.map((point) => {
    const named = (finding: string) =>
      point.informational.filter((each) => each.finding === finding).map(({ text }) => text);
    const [violated, unknown] = [named('fail'), named('inconclusive')];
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
      `${main.title} by ${label(line)} (rows) and ${label(column)}`,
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
  const [across, down] = [valuesOf(column), valuesOf(line)];
  const pointAt = (x: number, y: number) =>
    result.points.find(({ at }) => at[column] === x && at[line] === y);
  return across.length > ACROSS_MAX ? undefined : { column, line, across, down, pointAt };
}
