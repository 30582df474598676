/**
 * Draws a heat map of latency over two swept parameters. Cells also show the number if it fits.
 *
 * Cells without a value show the reason, so that they are not mistaken for good values.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { logTicks, nameAxis } from './axes.js';
import { type CellRow, cells, lightToDark } from './cells.js';
import { expectationGrid } from './expectation-grid.js';
import { frame, type Remarks, sentences } from './frame.js';
import { type Combination, type HeatView, heatView, ordinals } from './heat-view.js';
import { group } from './marks.js';
import { type Level, levelName, subjectName } from './sweep-times.js';
import { parameterTitle, valueText } from './sweep-variants.js';
import { counted, listed, number, quantity, short, shortNames } from './text.js';
import { textWidth, WIDTH } from './theme.js';

const EMPTY = '#f1f1f1';
const BUSY = '#3a3a3a';
/** Values that span more than this factor get a logarithmic scale. */
const LOG_FROM = 8;
const [CELL_MAX, ROW_MAX, ROW_MIN, HEIGHT] = [110, 40, 12, 460];

export const heatMap: Chart<SweepResult> = {
  name: 'heat-map',
  title: 'Heat map',
  question: 'Which combinations are fast enough?',
  howToRead: (result) => {
    const { level, subject, all, marksSaturated } = heatView(result)!;
    return sentences(
      `Each cell is one combination. Darker cells have a higher ${levelName(level)} ${subjectName(subject)}.`,
      marksSaturated &&
        'Black cells with a dot have saturated servers. Unless the queue is bounded, their value depends on the run length.',
      all.some(({ unmeasurable }) => unmeasurable) && `${noResponseText(level)}.`,
      all.some(({ value, unmeasurable }) => value === null && !unmeasurable) &&
        'Pale grey cells have no value and show the reason.',
    );
  },
  needs: 'latencies over two swept parameters',
  applies: (result) => expectationGrid(result) === undefined && heatView(result) !== undefined,
  finding,
  spec,
};

/**
 * States the main finding, for example `Without saturation, the p99 latency of users is 45.7 ms (…) to 246 ms (…); 26
 * of 72 combinations saturate`.
 */
function finding(result: SweepResult): string {
  const { subject, level, all, marksSaturated, across, up } = heatView(result)!;
  const known = all
    .filter(({ value, saturated }) => value !== null && !(marksSaturated && saturated))
    .sort((a, b) => a.value! - b.value!);
  const [least, most] = [known[0]!, known.findLast((each) => each.value === known.at(-1)!.value)!];
  const nameOf = (parameter: number, place: number) => {
    const text = valueText(result, parameter, ordinals(result, parameter)[place]);
    return `${result.parameters[parameter]!.label} ${short(text, 30)}`;
  };
  const cellText = ({ x, y, value }: Combination) =>
    `${quantity(value, 'ms')} (${nameOf(across, x)}, ${nameOf(up, y)})`;
  const what = `${levelName(level)} ${subjectName(subject)} is ${
    least.value === most.value ? quantity(least.value, 'ms') : `${cellText(least)} to ${cellText(most)}`
  }`;
  const open = all.filter(({ unmeasurable }) => unmeasurable).length;
  const rest =
    open === 0
      ? ''
      : `; at ${open} of ${all.length} combinations it cannot be measured, because too many operations fail`;
  if (!marksSaturated) return `The ${what}${rest}`;
  const busy = all.filter(({ value, saturated }) => value !== null && saturated).length;
  return `Without saturation, the ${what}; ${busy} of ${all.length} combinations saturate${rest}`;
}

const noResponseText = (level: Level): string =>
  `In black cells without a number, more than ${quantity(1 - (level ?? 1), 'ratio')} of the operations failed`;

type Kind = 'plain' | 'busy' | 'empty' | 'unmeasurable';
type Tile = CellRow & { readonly kind: Kind; readonly why: string };

function spec(result: SweepResult): Spec {
  const view = heatView(result)!;
  const { level, across, up } = view;
  const [columns, rows] = [across, up].map((parameter) =>
    shortNames(
      ordinals(result, parameter).map((at) => {
        const value = result.parameters[parameter]!.values[at]!;
        return value.number === null ? value.text : number(value.number);
      }),
      24,
    ),
  ) as [string[], string[]];
  const width = Math.min(WIDTH, CELL_MAX * columns.length);
  const height = Math.max(ROW_MIN * rows.length, Math.min(HEIGHT, ROW_MAX * rows.length));
  const cell = { width: width / columns.length, height: height / rows.length };
  const { tiles, fits, color } = tilesOf(view, columns, rows, cell);
  const every = Math.ceil((Math.max(...columns.map((name) => textWidth(name, 12))) + 6) / cell.width);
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
    }),
  };
  return frame(
    result,
    { title: finding(result), subtitle: remarks(tiles, fits, level) },
    {
      width,
      height,
      layer: [
        ...cells(tiles, encoding, color, cell.width > 8 ? 1 : 0),
        ...dotsOf(
          tiles.filter(({ kind }) => kind === 'busy'),
          encoding,
          cell,
        ),
      ],
    },
  );
}

interface Size {
  readonly width: number;
  readonly height: number;
}

function tilesOf(
  { all, marksSaturated, level }: HeatView,
  columns: readonly string[],
  rows: readonly string[],
  cell: Size,
) {
  const known = all.flatMap(({ value, saturated }) =>
    value === null || (marksSaturated && saturated) ? [] : [value],
  );
  const [low, high] = [Math.min(...known), Math.max(...known)];
  const log = low > 0 && high > LOG_FROM * low;
  // Cells above this value, which is a little past the middle of the colour scale, are too dark for black text.
  const dark = log
    ? low * Math.sqrt(high / low) * Math.sqrt(Math.sqrt(Math.sqrt(high / low)))
    : low + 0.6 * (high - low);
  const texts = all.map(({ value, why }) => (value === null ? why : compact(value)));
  const fits = cell.height >= 14 && texts.every((text) => textWidth(text, 11) <= cell.width - 2);
  const tiles = all.map(({ x, y, value, why, saturated, unmeasurable }, i): Tile => {
    const kind = unmeasurable
      ? 'unmeasurable'
      : value === null
        ? 'empty'
        : marksSaturated && saturated
          ? 'busy'
          : 'plain';
    const fill = { plain: undefined, empty: EMPTY, busy: BUSY, unmeasurable: BUSY }[kind];
    const light = fill === BUSY || (value !== null && value >= dark);
    return {
      ...{ x: columns[x]!, y: rows[y]!, value, why, kind },
      text: fits ? texts[i]! : value === null ? '×' : '',
      ...(fill !== undefined && { fill }),
      ...(light && { ink: 'white' }),
    };
  });
  const ticks = logTicks(low || 1, high || 1).filter((tick) => tick >= low && tick <= high);
  const color = lightToDark(
    'value',
    { ...(log && { type: 'log' }), domain: [low, low === high ? low + 1 : high] },
    {
      title: `${levelName(level)} (ms)${log ? ', log scale' : ''}`,
      format: ',.12~g',
      ...(log ? { values: ticks } : { tickCount: 5 }),
    },
  );
  return { tiles, fits, color };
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

/**
 * Marks saturated cells with a dot in the corner, away from the number. The dot is not black, as black could be
 * mistaken for a colour of the scale.
 */
function dotsOf(busy: readonly Tile[], encoding: Spec, { width, height }: Size): Spec[] {
  const small = width < 20 || height < 16;
  const offset = small ? {} : { xOffset: width / 2 - 6, yOffset: 6 - height / 2 };
  return group(busy, encoding, [
    { mark: { type: 'point', color: 'white', size: small ? 6 : 16, ...offset } },
  ]);
}

function remarks(tiles: readonly Tile[], fits: boolean, level: Level): Remarks {
  const of = (kind: Kind) => tiles.filter((tile) => tile.kind === kind);
  const [open, busy, empty] = [of('unmeasurable').length, of('busy').length, of('empty')];
  const reasons = [...new Set(empty.map(({ why }) => why))].map(
    (why) => `${why} (${counted(empty.filter((tile) => tile.why === why).length, 'cell')})`,
  );
  return [
    open > 0 && `${noResponseText(level)} (${counted(open, 'cell')}).`,
    busy > 0 && `In black cells with a dot, servers were saturated (${counted(busy, 'cell')}).`,
    reasons.length > 0 &&
      `Pale grey cells${fits ? '' : ' with ×'} have no value. Reasons: ${listed(reasons)}.`,
  ];
}
