/** Names each line of a chart to the right of its end, which is easier to read than a legend. */

import type { Spec } from '../../src/analysis/results/chart.js';
import { colorIn } from './cells.js';
import { group } from './marks.js';
import { widestOf } from './theme.js';
import { PLOT_WIDTH_MIN, plotWidth } from './width.js';

const LINE_HEIGHT = 15;
const INDENT = 20;

export interface LineEnd {
  readonly name: string;
  /** The colour of the dot before the name. A line without a colour, such as a bound, has no dot. */
  readonly color?: string;
  /** The distance of the line's end from the top of the panel, in pixels. */
  readonly y: number;
}

/** The width that remains for a panel with these labels on its right. */
export const widthBefore = (names: readonly string[]): number =>
  names.length === 0
    ? plotWidth()
    : Math.max(PLOT_WIDTH_MIN, Math.floor(plotWidth() + 6 - INDENT - widestOf(names)));

/** Draws the labels as near to the ends of their lines as is possible without overlaps. */
export function lineLabels(ends: readonly LineEnd[], width: number, height: number): Spec[] {
  const sorted = ends.toSorted((a, b) => a.y - b.y);
  const places: number[] = [];
  for (const [i, { y }] of sorted.entries()) {
    const lowest = height - 2 - (sorted.length - 1 - i) * LINE_HEIGHT;
    places.push(
      Math.round(Math.max((places.at(-1) ?? -Infinity) + LINE_HEIGHT, Math.min(Math.max(4, y), lowest))),
    );
  }
  const rows = sorted.map(({ y: _, ...end }, i): Spec => ({ ...end, y: places[i]! }));
  const y = { expr: 'datum.y' };
  return [
    ...group(
      rows.filter(({ color }) => color !== undefined),
      {},
      [{ mark: { type: 'point', size: 60, x: width + 11, y, color: colorIn('color') } }],
    ),
    ...group(rows, { text: { field: 'name' } }, [
      { mark: { type: 'text', align: 'left', x: { expr: `${width} + (datum.color ? ${INDENT} : 7)` }, y } },
    ]),
  ];
}
