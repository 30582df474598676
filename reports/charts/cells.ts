/** Draws a grid of labelled cells. Each cell is coloured by a colour scale or has an explicit fill. */
import type { Spec } from '../../src/analysis/results/chart.js';
import { group, type Row } from './marks.js';
import { INK, LIGHT_TO_DARK } from './theme.js';

/** The data of one cell. The fields that hold its column and row are named by the `encoding` argument of `cells`. */
export interface CellRow extends Row {
  readonly text: string;
  /** The cell's own colour, instead of the scale. */
  readonly fill?: string;
  /** The colour of the text. The default is dark grey. */
  readonly ink?: string;
}

/** Draws the cells. `color` is the scale for cells that have no `fill`. */
export function cells(rows: readonly CellRow[], encoding: Spec, color: Spec | undefined, line = 1): Spec[] {
  const [own, scaled] = [true, false].map((is) => rows.filter(({ fill }) => (fill !== undefined) === is));
  const mark = { type: 'rect', strokeWidth: line };
  const labels = rows.filter(({ text }) => text !== '').map((row) => ({ ink: INK.text, ...row }));
  return [
    ...group(own!, encoding, [{ mark: { ...mark, color: colorIn('fill') } }]),
    ...group(scaled!, encoding, [{ mark, encoding: color === undefined ? {} : { color } }]),
    ...group(labels, encoding, [
      { mark: { type: 'text', color: colorIn('ink') }, encoding: { text: { field: 'text' } } },
    ]),
  ];
}

/** Takes each row's colour from this column. */
export const colorIn = (column: string): Spec => ({ expr: `datum.${column}` });

/** A colour scale from light to dark, with its legend. */
export const lightToDark = (field: string, scale: Spec, legend: Spec): Spec => ({
  field,
  type: 'quantitative',
  scale: { ...scale, range: LIGHT_TO_DARK },
  legend: { titleOrient: 'top', titleLimit: 400, ...legend },
});
