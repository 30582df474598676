/** Draws marks at positions in pixels, for layouts that Vega-Lite cannot compute, such as labels that must not overlap. */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import { log } from '../../src/kernel/math.js';
import { LABEL_SIZE, textWidth } from './theme.js';

/** One layer of marks. The columns `x`, `x2`, `y`, `y2`, `color` and `text` of the rows are used as they are. */
export function atPixels(rows: readonly Spec[], mark: Spec): Spec[] {
  const [first] = rows;
  if (first === undefined) return [];
  const channels = ['x', 'x2', 'y', 'y2', 'color', 'text'].filter((channel) => channel in first);
  const own = Object.fromEntries(channels.map((channel) => [channel, { expr: `datum.${channel}` }]));
  const data = { values: [...rows] };
  if (mark.type !== 'rule') return [{ data, mark: { ...mark, ...own }, encoding: {} }];
  // Vega-Lite draws no rule whose position is given only by properties of the mark.
  const ends = { x: own.x!, x2: own.x2 ?? own.x!, y: own.y!, y2: own.y2 ?? own.y! };
  const encoding = Object.fromEntries(Object.entries(ends).map(([channel, value]) => [channel, { value }]));
  return [{ data, mark, encoding }];
}

export const textsAt = (rows: readonly Spec[], mark: Spec = {}): Spec[] =>
  atPixels(rows, { type: 'text', align: 'left', baseline: 'middle', ...mark });

/** Texts with a white outline, so that they are readable over lines. */
export const outlinedTextsAt = (rows: readonly Spec[], mark: Spec = {}): Spec[] => [
  ...textsAt(rows, { ...mark, style: 'halo' }),
  ...textsAt(rows, mark),
];

/** The distance of a value from the start of an axis that is `length` pixels long. The axis needs an explicit domain. */
export function pixelOn(axis: Spec, value: number, length: number): number {
  const { type, domain, constant = 0 } = axis.scale as { type?: string; domain: Span; constant?: number };
  const isLog = type === 'log' || type === 'symlog';
  const place = (each: number) => (isLog ? log(constant + Math.max(each, domain[0])) : each);
  return Math.round(
    (length * (place(value) - place(domain[0]))) / (place(domain[1]) - place(domain[0]) || 1),
  );
}

/** Moves labels apart until they are `gap` pixels from each other, between 0 and `height`. Their order is kept. */
export function dodged<T extends { readonly y: number }>(
  labels: readonly T[],
  height: number,
  gap = 14,
): T[] {
  const sorted = labels.toSorted((a, b) => a.y - b.y);
  const ys = sorted.map(({ y }) => y);
  for (let i = 1; i < ys.length; i++) ys[i] = Math.max(ys[i]!, ys[i - 1]! + gap);
  for (let i = ys.length - 1; i >= 0; i--) ys[i] = Math.min(ys[i]!, (ys[i + 1] ?? height + gap) - gap);
  return sorted.map((label, i) => ({ ...label, y: ys[i]! }));
}

/** A line of coloured squares with their meanings, starting at `x`. */
export function colorKey(entries: readonly { text: string; color: string }[], x: number, y: number): Spec[] {
  let left = x;
  const placed = entries.map((entry) => {
    const own = left;
    left += Math.ceil(textWidth(entry.text, LABEL_SIZE)) + 34;
    return { ...entry, x: own };
  });
  return [
    ...atPixels(
      placed.map(({ color, x }) => ({ color, x, x2: x + 13, y: y - 7, y2: y + 6 })),
      { type: 'rect' },
    ),
    ...textsAt(placed.map(({ text, x }) => ({ text, x: x + 18, y }))),
  ];
}
