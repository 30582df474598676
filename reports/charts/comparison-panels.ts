/** Draws the panels of the comparison chart: the values of designs A and B, their differences, and the paired runs. */

import type { Spec } from '../../src/analysis/results/chart.js';
import type { ComparisonResult } from '../../src/analysis/results/sweep.js';
import { highest, metricsUpTo, nameAxis, spreadsWidely, tidy, valueScale } from './axes.js';
import { comparedName, type DrawableRow, mainPairs, mainRow, sideText, signed } from './comparison-text.js';
import { byName } from './frame.js';
import { dots, group, type Row } from './marks.js';
import { quantileName, short, shortNames } from './text.js';
import { alignAt, INK, OKABE_ITO, textWidth } from './theme.js';

const ROW_HEIGHT = 46;
const WIDTH = 330;
/** Fixed width for names, so that all blocks are aligned. */
const NAMES = { minExtent: 200, maxExtent: 200, labelLimit: 200 };

export type Domain = readonly [number, number];

/**
 * Returns B − A and its confidence interval, in percent of A. Returns an empty list if A is 0 or if the difference is
 * unknown, for example because too many operations failed to measure a percentile.
 */
export function relative(row: DrawableRow): { at: number; low: number; high: number }[] {
  const { difference } = row;
  if (row.a === 0 || difference === null) return [];
  const percent = (value: number) => tidy((100 * value) / Math.abs(row.a));
  return [
    {
      at: percent(difference),
      low: percent(row.ciLow ?? difference),
      high: percent(row.ciHigh ?? difference),
    },
  ];
}

export function padded(values: readonly number[]): Domain {
  const [low, high] = [Math.min(...values), Math.max(...values)];
  const room = (high - low) * 0.08 || 1;
  return [tidy(low - room), tidy(high + room)];
}

/** Draws the metrics that share a unit: their values on the left and their differences on the right. */
export function block(rows: readonly DrawableRow[], domain: Domain, first: boolean, last: boolean): Spec {
  const names = shortNames(rows.map(comparedName), 30);
  const panel = (title: string, layer: Spec[]): Spec => ({
    ...(first && { title }),
    width: WIDTH,
    height: rows.length * ROW_HEIGHT,
    layer,
  });
  return {
    hconcat: [
      panel('Values of A and B', metrics(rows, names)),
      panel('B compared with A', differences(rows, names, domain, last)),
    ],
    spacing: 24,
  };
}

/** The unit to display. Ratios are displayed in percent. */
const unitOf = ({ unit }: { readonly unit: string }) =>
  unit === 'ratio' ? { by: 100, title: '%' } : { by: 1, title: unit === '1/s' ? 'per s' : unit };

const SIDES = [
  { side: 'a', letter: 'A', color: OKABE_ITO.blue, shape: 'circle', label: { baseline: 'bottom', dy: -6 } },
  {
    side: 'b',
    letter: 'B',
    color: OKABE_ITO.vermillion,
    shape: 'diamond',
    label: { baseline: 'top', dy: 7 },
  },
] as const;

/** Draws the values of A and B for each metric, on a common scale. */
function metrics(rows: readonly DrawableRow[], names: readonly string[]): Spec[] {
  const { by, title } = unitOf(rows[0]!);
  const all = rows.flatMap(({ a, b, bounds }) => [a, b, ...bounds].map((value) => by * value));
  const log = spreadsWidely(all) && highest(all) > 0;
  const x = log ? valueScale(all, title, true) : metricsUpTo(highest(all), title, 1.06);
  const domain = (x.scale as unknown as { domain: Domain }).domain;
  const y = nameAxis('name', names, NAMES);
  const pairs = rows.map((row, i) => ({ name: names[i]!, a: by * row.a, b: by * row.b }));
  const span = group(pairs, { y, x: { ...x, field: 'a' }, x2: { field: 'b' } }, [
    { mark: { type: 'rule', strokeWidth: 1.5, color: INK.line } },
  ]);
  const marks = SIDES.flatMap(({ side, letter, color, shape, label }): Spec[] => {
    const values = rows.map((row, i) => ({
      name: names[i]!,
      value: by * row[side],
      text: `${letter} ${sideText(row, side)}`,
      ...(row[`${side}_at_least_ms`] !== undefined && { missing: 'timeout' as const }),
    }));
    return [
      ...dots(values, { x, y, color: { value: color } }, { mark: { shape, size: 90 } }),
      ...texts(values, (value) => positionOf(value, domain, log), { x, y }, label, false),
    ];
  });
  const bounds = rows.flatMap((row, i) =>
    row.bounds.map((bound) => ({ name: names[i]!, value: by * bound })),
  );
  const ticks = group(bounds, { y, x: { ...x, field: 'value' } }, [
    { mark: { type: 'tick', orient: 'vertical', size: 14, thickness: 2, opacity: 1, color: INK.text } },
  ]);
  return [...span, ...ticks, ...marks];
}

/** Returns the approximate position of a value along the axis, from 0 to 1. */
function positionOf(value: number, [low, high]: Domain, log: boolean): number {
  if (!log) return (value - low) / (high - low);
  const steps = (to: number) => {
    let count = 0;
    for (let at = low; at * 1.25 < to && count < 200; at *= 1.25) count++;
    return count;
  };
  return steps(value) / Math.max(1, steps(high));
}

/** Draws a label next to each value, aligned so that it stays inside the panel. */
function texts(
  rows: readonly (Row & { readonly value: number; readonly text: string })[],
  placeOf: (value: number) => number,
  encoding: Spec,
  mark: Spec,
  halo: boolean,
): Spec[] {
  const alignOf = ({ value, text }: (typeof rows)[number]) =>
    alignAt(placeOf(value), (0.6 * textWidth(text, 11)) / WIDTH);
  return (['left', 'center', 'right'] as const).flatMap((align) => {
    const own = rows.filter((row) => alignOf(row) === align);
    const shown = { encoding: { x: { field: 'value' }, text: { field: 'text' } } };
    return group(own, encoding, [
      halo && { mark: { type: 'text', align, ...mark, style: 'halo' }, ...shown },
      { mark: { type: 'text', align, ...mark }, ...shown },
    ]);
  });
}

function differences(
  rows: readonly DrawableRow[],
  names: readonly string[],
  domain: Domain,
  last: boolean,
): Spec[] {
  const y = nameAxis('name', names, { labels: false });
  const x = {
    type: 'quantitative',
    scale: { domain: [...domain], nice: false, zero: false },
    axis: { title: last ? 'B − A, in % of A' : null, tickCount: 6, labels: last },
  };
  const values = rows.flatMap((row, i) =>
    relative(row).map(({ at, low, high }) => ({
      ...{ name: names[i]!, value: at },
      ...(row.ciLow !== null && { low, high }),
    })),
  );
  const labels = rows.map((row, i) => ({
    name: names[i]!,
    value: relative(row)[0]?.at ?? 0,
    text: differenceText(row),
  }));
  return [
    ...group([{ value: 0 }], { x: { ...x, field: 'value' } }, [
      { mark: { type: 'rule', strokeWidth: 1.5, color: INK.text } },
    ]),
    ...dots(values, { x, y, color: { value: INK.text } }),
    ...texts(
      labels,
      (value) => positionOf(value, domain, false),
      { x, y },
      { baseline: 'bottom', dy: -6 },
      true,
    ),
  ];
}

/** Describes a difference, for example `−87.7 ms: B is lower` or `+0.02 ms: no difference shown`. */
function differenceText({ difference, ciLow, unit, verdict }: DrawableRow): string {
  const description = verdict === 'lower' || verdict === 'higher' ? `B is ${verdict}` : verdict;
  if (difference === null) return description;
  return `${signed(difference, unit)}: ${ciLow === null ? 'no interval' : description}`;
}

/** Draws one line per seed, from the seed's value in design A to its value in design B. */
export function pairsPanel(result: ComparisonResult): Spec[] {
  const row = mainRow(result);
  const pairs = mainPairs(result);
  if (row === undefined || pairs.length === 0) return [];
  const { by, title: unit } = unitOf(row);
  const all = pairs.flatMap(({ a, b }) => [by * a, by * b]);
  const title = `${row.quantile === undefined ? row.metric : quantileName(row.quantile)} (${unit})`;
  const y = spreadsWidely(all)
    ? valueScale(all, title)
    : {
        type: 'quantitative',
        scale: { domain: [...padded(all)], nice: true, zero: false },
        axis: { title, tickCount: 5 },
      };
  const values = pairs.flatMap(({ seed, a, b }) => {
    const change = b < a ? 'lower with B' : b > a ? 'higher with B' : 'equal';
    return [
      { seed, design: 'A', y: by * a, change },
      { seed, design: 'B', y: by * b, change },
    ];
  });
  const changes = ['lower with B', 'higher with B', 'equal'];
  return [
    {
      width: WIDTH,
      height: 240,
      title: `${short(comparedName(row), 44)}, by seed`,
      data: { values },
      mark: { type: 'line', strokeWidth: 1, opacity: pairs.length > 60 ? 0.35 : 0.7, point: { size: 18 } },
      encoding: {
        x: {
          field: 'design',
          type: 'nominal',
          scale: { type: 'point', domain: ['A', 'B'], padding: 0.2 },
          axis: { title: null, labelFontSize: 13, grid: true },
        },
        y: { ...y, field: 'y' },
        detail: { field: 'seed', type: 'nominal' },
        color: byName('change', changes, null, [OKABE_ITO.green, OKABE_ITO.purple, INK.line]),
      },
    },
  ];
}
