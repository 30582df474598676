/** The page for a sweep: question, verdict, findings, charts, and one line per point. */

import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import type { Verdict } from '../../src/analysis/verdict.js';
import { findings, sweepChartsFor } from '../charts/index.js';
import { parameterTitle, pointsDone, settingsText, valueText } from '../charts/sweep-variants.js';
import { counted, listed } from '../charts/text.js';
import { withPeriods } from '../follow-up-text.js';
import { reasonText } from '../reason-text.js';
import { informationalTables } from './informational-tables.js';
import { measuredCell, withKey } from './metric-cells.js';
import { basisOf, type ResultPage, resultPage, sentence } from './overview.js';
import {
  type Block,
  type Cell,
  capped,
  type Drawn,
  left,
  note,
  only,
  paragraph,
  questionText,
  right,
  table,
  titled,
  verdictCell,
} from './page.js';
import { reproduce } from './reproduce.js';
import { mainResourceTitle, type PointMetrics, pointMetrics, steadinessNotes } from './sweep-metrics.js';
import { axesOf, namingParameters } from './sweep-numbers.js';
import { sweepOverview } from './sweep-overview.js';
import { systemVariants, variantsOfSweep } from './system-page.js';
import { printed } from './terminal.js';

/** Maximum number of points that are not collapsed. */
const OPEN_MAX = 40;
const POINTS_MAX = 1000;
const LOST_MAX = 100;
const REASONS_MAX = 6;
/** If at most this many points fail, each is named with its first reason. */
const NAMED_MAX = 12;
/** Maximum number of points named per reason. */
const PLACES_MAX = 2;

export function composeSweep(result: SweepResult, drawn: Drawn): ResultPage {
  const charts = sweepChartsFor(result, drawn.families ?? []);
  const informational = informationalTables(result);
  const points = pointTables(result);
  const outcome = verdict(result);
  const { rerun, files } = result;
  const overview = {
    topic: `How do the results depend on ${listed(namingParameters(result).map((i) => result.parameters[i]!.label))}?`,
    question: questionText(result, fixedSettings(result)),
    ...sweepOverview(result, charts, outcome),
    basis: withPeriods(basisOf(result), result.points),
    rerun,
    files,
  };
  const isNew = (text: string) =>
    ![overview.answer, ...overview.findings.map((each) => each.text)].includes(sentence(text));
  const texts = [outcome.text, ...outcome.reasons, ...findings(charts, result)].filter(isNew);
  return resultPage(result.scenario, overview, drawn, {
    evidence: [
      ...(texts.length === 0 ? [] : [{ kind: 'list', texts } as const]),
      ...(result.unlisted === undefined ? [] : [coarser(result)]),
      ...informational,
      ...only('pages', lost(result)),
    ],
    metrics: informational.length > 0 ? only('pages', points) : points,
    components: systemVariants(variantsOfSweep(result), drawn),
    reproduce: reproduce(result, { rerun, digests: [['digest', result.digest]], files }),
  });
}

/** Terminal output of `foretell sweep`. */
export const sweepSummary = printed(composeSweep);

const coarser = ({ points }: SweepResult): Block =>
  paragraph(
    `Findings, charts and tables use a coarser grid of ${counted(points.length, 'point')}; rows.csv has all points.`,
  );

/** Lists the settings that have the same value at all points, such as `duration=10s`. */
const fixedSettings = ({ parameters }: SweepResult): readonly string[] =>
  parameters.flatMap(({ path, values }) => (values.length === 1 ? [`${path}=${values[0]!.text}`] : []));

function verdict(result: SweepResult) {
  const { points, pointsAll, unlisted } = result;
  const runs = points.reduce((sum, { seeds }) => sum + seeds.length, unlisted?.runs ?? 0);
  const done = `${pointsDone(result)} of ${counted(pointsAll, 'point')} in ${counted(runs, 'run')}`;
  const at = (verdict: Exclude<Verdict, 'pass'>) =>
    points.filter((point) => point.verdict === verdict).length + (unlisted?.[verdict] ?? 0);
  const unknown = `${counted(at('inconclusive'), 'point')} ${at('inconclusive') === 1 ? 'is' : 'are'} inconclusive`;
  const texts = {
    pass: `No expectation failed. Completed ${done}.`,
    fail: `Expectations failed at ${counted(at('fail'), 'point')}${at('inconclusive') > 0 ? `; ${unknown}` : ''}. Completed ${done}.`,
    inconclusive: `${unknown}. Completed ${done}.`,
  };
  return { text: texts[result.verdict], ...reasonsOf(result) };
}

/** Lists the reasons why points did not pass, each with the points affected. Every point's first reason has priority. */
function reasonsOf(result: SweepResult) {
  const failing = [...result.points, ...(result.unlisted?.failing ?? [])]
    .filter((point) => point.reasons.length > 0)
    .map(({ at, reasons }) => ({ at, reasons: reasons.map(reasonText) }));
  const firsts = new Set(failing.map((point) => point.reasons[0]!));
  const all = new Set([...firsts, ...failing.flatMap((point) => point.reasons)]);
  const [reasonsMax, placesMax] =
    failing.length <= NAMED_MAX ? [Math.max(REASONS_MAX, firsts.size), NAMED_MAX] : [REASONS_MAX, PLACES_MAX];
  const withPlaces = (reason: string) => {
    const places = failing
      .filter((point) => point.reasons.includes(reason))
      .map(({ at }) => settingsText(result, namingParameters(result), at, true));
    const and = result.unlisted === undefined ? 'and' : 'and at least';
    const more =
      places.length > placesMax ? `; ${and} ${counted(places.length - placesMax, 'more point')}` : '';
    return `${reason.replace(/\.$/, '')}; at ${places.slice(0, placesMax).join('; ')}${more}`;
  };
  const texts = [...all].slice(0, reasonsMax).map(withPlaces);
  const more = all.size - texts.length;
  const undone = result.pointsAll - pointsDone(result);
  const were = undone === 1 ? 'was' : 'were';
  const reasons = [
    ...(undone > 0 ? [`${counted(undone, 'point')} of ${result.pointsAll} ${were} not run`] : []),
    ...texts,
    ...(more > 0 ? [`and ${counted(more, 'more reason')}`] : []),
  ];
  const doubt = result.points.find((point) => point.verdict === 'inconclusive')?.reasons[0];
  return { reasons, doubt: doubt && withPlaces(reasonText(doubt)) };
}

function pointTables(result: SweepResult): Block[] {
  if (result.points.length === 0) return [paragraph('No point was completed.')];
  const metrics = pointMetrics(result);
  const grid = twoWays(result, metrics);
  const list = everyPoint(result, metrics);
  return titled('Points', [...grid, ...(grid.length > 0 ? only('pages', list) : list)]);
}

/** Builds a table of one metric over two parameters. Returns no blocks if there would be too many columns. */
function twoWays(result: SweepResult, { main, what, isBounded }: PointMetrics): Block[] {
  const axes = axesOf(result);
  if (axes === undefined || main === undefined) return [];
  const { column, line, across, down, pointAt } = axes;
  const rows = down.map((y) => [
    valueText(result, line, y),
    ...across.map((x) => {
      const point = pointAt(x, y);
      return point === undefined ? 'not run' : metricCell(point, main.rowOf(point));
    }),
  ]);
  const titles = across.map((x) => valueText(result, column, x));
  // A terminal has room for more columns of `400/s` than of `poisson(400/s)`.
  const rates = titles.map((text) => /^poisson\((.+)\)$/.exec(text)?.[1]);
  const briefs = rates.includes(undefined) ? titles : rates;
  const columns = [
    result.parameters[line]!.label,
    ...titles.map((text, i) => right(text, 5, { brief: briefs[i]! })),
  ];
  const title = `${main.title}${what === undefined || isBounded ? '' : ` ${what}`}, columns: ${result.parameters[column]!.label}`;
  return [paragraph(title), ...withKey(table(columns, rows))];
}

function everyPoint(result: SweepResult, { statistics: metrics, what, main }: PointMetrics): Block[] {
  const varying = namingParameters(result);
  const columns = [
    ...varying.map((i) => left(result.parameters[i]!.label, 20)),
    ...metrics.map((metric) =>
      right(metric.title, metric.weight, metric === main ? { interval: `95 % CI of ${main.title}` } : {}),
    ),
    left('verdict', result.verdict === 'pass' ? 0 : 9.5),
    right('runs', 0),
  ];
  const rows = result.points.map((point) => [
    ...varying.map((i) => valueText(result, i, point.at[i])),
    ...metrics.map(({ rowOf }) => (point.seeds.length === 0 ? 'lost' : measuredCell(rowOf(point)))),
    verdictCell(
      point.verdict,
      point.reasons[0] === undefined
        ? {}
        : { small: reasonText(point.reasons[0]), brief: point.verdict.toUpperCase() },
    ),
    String(point.seeds.length),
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
  const points = table(columns, rows);
  if (rows.length <= OPEN_MAX) return [...withKey(points), ...notes];
  const summary = `All ${counted(rows.length, 'point')}`;
  return [{ kind: 'details', summary, blocks: capped(points, POINTS_MAX) }, ...notes];
}

function lost(result: SweepResult): Block[] {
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
