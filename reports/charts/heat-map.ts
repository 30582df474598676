/**
 * Draws a heat map of latency over two swept parameters. Cells also show the number if it fits.
 *
 * If the latency has a bound, a line separates the cells that meet it from the others. Cells without a value show the
 * error rate or another reason, so that they are not mistaken for good values.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { logTicks, nameAxis, TIME_LABEL } from './axes.js';
import { cells, lightToDark } from './cells.js';
import { expectationGrid } from './expectation-grid.js';
import { frame } from './frame.js';
import { type Combination, type HeatView, heatView, ordinals } from './heat-view.js';
import { atPixels, colorKey } from './pixels.js';
import { levelName, subjectName } from './sweep-times.js';
import { parameterTitle } from './sweep-variants.js';
import { brief, counted, listed, number, quantity, shortNames } from './text.js';
import { INK, LABEL_SIZE, textWidth, widestOf } from './theme.js';
import { contentWidth } from './width.js';

const FILLS = {
  within: '#d6ecf7',
  open: '#f6e9a8',
  over: '#f8cdb4',
  overloaded: '#e8915c',
  empty: '#f1f1f1',
};
/** Values that span more than this factor get a logarithmic scale. */
const LOG_FROM = 8;
const ROW_MAX = 40;
const ROW_MIN = 12;
const HEIGHT = 280;

export const heatMap: Chart<SweepResult> = {
  name: 'heat-map',
  title: 'Heat map',
  question: 'Which combinations are fast enough?',
  howToRead: () =>
    'Each cell is one combination. If its servers are saturated and the queue is not bounded, its value depends on the run length.',
  needs: 'latencies over two swept parameters',
  applies: (result) => expectationGrid(result) === undefined && heatView(result) !== undefined,
  finding,
  spec,
};

/** The class of a cell. `scaled` cells are coloured by their value. */
function kindOf(
  { value, saturated, unmeasurable, isUndecided }: Combination,
  { limit, marksSaturated }: HeatView,
): keyof typeof FILLS | 'scaled' {
  if (value === null) return unmeasurable ? 'overloaded' : 'empty';
  if (limit !== undefined) return isUndecided ? 'open' : value < limit ? 'within' : 'over';
  return marksSaturated && saturated ? 'overloaded' : 'scaled';
}

const nameOf = ({ level, subject }: HeatView): string => `${levelName(level)} ${subjectName(subject)}`;

const scaledValues = (view: HeatView): number[] =>
  view.all.flatMap((each) => (kindOf(each, view) === 'scaled' ? [each.value!] : [])).sort((a, b) => a - b);

/** Seconds, if most values are at least a second. */
function unitOf({ all }: HeatView): { readonly name: string; readonly ms: number } {
  const values = all.flatMap(({ value }) => value ?? []);
  const isLong = 2 * values.filter((value) => value >= 1000).length > values.length;
  return isLong ? { name: 's', ms: 1000 } : { name: 'ms', ms: 1 };
}

function finding(result: SweepResult): string {
  const view = heatView(result)!;
  const { all, limit } = view;
  const count = (kind: string) => all.filter((each) => kindOf(each, view) === kind).length;
  if (limit !== undefined)
    return `The ${nameOf(view)} is below ${quantity(limit, 'ms')} in ${count('within')} of ${all.length} combinations`;
  if (count('overloaded') > 0) return `${count('overloaded')} of ${all.length} combinations are saturated`;
  const values = scaledValues(view);
  return `The ${nameOf(view)} ranges from ${brief(values[0]!, 'ms')} to ${brief(values.at(-1)!, 'ms')}`;
}

function spec(result: SweepResult): Spec {
  const view = heatView(result)!;
  const { across, up, all, limit } = view;
  const [columns, rows] = [across, up].map((parameter) =>
    shortNames(
      ordinals(result, parameter).map((at) => {
        const value = result.parameters[parameter]!.values[at]!;
        return value.number === null ? value.text : number(value.number);
      }),
      24,
    ),
  ) as [string[], string[]];
  const width = Math.floor(contentWidth() - 36 - widestOf(rows));
  const height = Math.max(ROW_MIN * rows.length, Math.min(HEIGHT, ROW_MAX * rows.length));
  const cell = { width: width / columns.length, height: height / rows.length };
  const { color, dark } = colorScale(view);
  const fits = (text: string) => cell.height >= 14 && textWidth(text, LABEL_SIZE) <= cell.width;
  const unit = unitOf(view);
  const hasNumbers = all.every(({ value }) => value === null || fits(compact(value / unit.ms)));
  const tiles = all.map((each) => {
    const { value, why } = each;
    const kind = kindOf(each, view);
    return {
      x: columns[each.x]!,
      y: rows[each.y]!,
      value,
      kind,
      text: value === null ? (fits(why) ? why : '×') : hasNumbers ? compact(value / unit.ms) : '',
      ...(kind === 'scaled' ? value! >= dark && { ink: 'white' } : { fill: FILLS[kind] }),
    };
  });
  const every = Math.ceil((widestOf(columns) + 6) / cell.width);
  const encoding = {
    x: nameAxis('x', columns, {
      title: parameterTitle(result.parameters[across]!),
      // Label only every n-th column if not all labels fit.
      ...(every > 1 && { values: columns.filter((_, i) => i % every === 0) }),
    }),
    y: nameAxis('y', rows.toReversed(), {
      title: parameterTitle(result.parameters[up]!),
      labelOverlap: true,
      grid: false,
      labelPadding: 6,
    }),
  };
  const bound = limit === undefined ? '' : quantity(limit, 'ms');
  const labels = {
    within: `below ${bound}`,
    open: 'inconclusive',
    over: `${bound} or more`,
    overloaded: 'saturated',
    empty: 'no value',
  };
  const key = (['within', 'open', 'over', 'overloaded', 'empty'] as const)
    .filter((kind) => tiles.some((tile) => tile.kind === kind))
    .map((kind) => ({ text: labels[kind], color: FILLS[kind] }));
  const layer = [
    ...cells(tiles, encoding, color, cell.width > 8 ? 1 : 0),
    ...atPixels(boundary(view, cell, height), {
      type: 'rule',
      color: INK.text,
      strokeWidth: 2,
      strokeCap: 'square',
    }),
    ...colorKey(key, 0, -14),
  ];
  const subtitle = [hasNumbers && `Each cell shows the ${nameOf(view)} in ${unit.name}.`];
  return frame(
    result,
    { title: finding(result), subtitle, notes: [reasonsText(view)] },
    { width, height, layer },
  );
}

/** The edges between the cells that meet the bound and their neighbours that are not shown to meet it. */
function boundary(
  view: HeatView,
  { width, height }: { width: number; height: number },
  total: number,
): Spec[] {
  const kinds = new Map(view.all.map((each) => [`${each.x} ${each.y}`, kindOf(each, view)]));
  const isOver = (x: number, y: number) =>
    ['open', 'over', 'overloaded'].includes(kinds.get(`${x} ${y}`) ?? '');
  const edge = (x: number, y: number, x2: number, y2: number) => ({
    x: Math.round(x * width),
    x2: Math.round(x2 * width),
    y: Math.round(total - y * height),
    y2: Math.round(total - y2 * height),
  });
  return view.all
    .filter((each) => kindOf(each, view) === 'within')
    .flatMap(({ x, y }) => [
      ...[0, 1].flatMap((side) => (isOver(x + 2 * side - 1, y) ? [edge(x + side, y, x + side, y + 1)] : [])),
      ...[0, 1].flatMap((side) => (isOver(x, y + 2 * side - 1) ? [edge(x, y + side, x + 1, y + side)] : [])),
    ]);
}

/** The colour scale, and the threshold above which cells are too dark for black text. */
function colorScale(view: HeatView): { color: Spec; dark: number } {
  const values = scaledValues(view);
  const low = values[0] ?? 0;
  const high = values.at(-1) ?? 0;
  const log = low > 0 && high > LOG_FROM * low;
  const dark = log
    ? low * Math.sqrt(high / low) * Math.sqrt(Math.sqrt(Math.sqrt(high / low)))
    : low + 0.6 * (high - low);
  const ticks = logTicks(low || 1, high || 1).filter((tick) => tick >= low && tick <= high);
  const color = lightToDark(
    'value',
    { ...(log && { type: 'log' }), domain: [low, low === high ? low + 1 : high] },
    {
      title: `${levelName(view.level)}${log ? ', log scale' : ''}`,
      labelExpr: TIME_LABEL,
      ...(log ? { values: ticks } : { tickCount: 5 }),
    },
  );
  return { color, dark: low === high ? Infinity : dark };
}

/** A short number with three significant digits: `46.3`, `987`, `12k`, `4.4M`. */
function compact(value: number): string {
  const units = [
    [1e9, 1e9, 'G'],
    [1e6, 1e6, 'M'],
    [1e4, 1e3, 'k'],
  ] as const;
  const [, size, suffix] = units.find(([from]) => value >= from) ?? [];
  return size === undefined ? number(value) : `${Number((value / size).toPrecision(3))}${suffix}`;
}

function reasonsText(view: HeatView): string | false {
  const reasons = view.all.flatMap((each) => (kindOf(each, view) === 'empty' ? [each.why] : []));
  const texts = [...new Set(reasons)].map(
    (why) => `${why} (${counted(reasons.filter((each) => each === why).length, 'cell')})`,
  );
  return texts.length > 0 && `Grey cells have no value. Reasons: ${listed(texts)}.`;
}
