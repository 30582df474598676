/** Draws a dot plot with one row per variant, including confidence intervals and theoretical values. */

import type { Spec } from '../../src/analysis/results/chart.js';
import { nameAxis } from './axes.js';
import { dots, type Row } from './marks.js';
import { OKABE_ITO } from './theme.js';
import { widthBeside } from './width.js';

export interface DotPanel {
  readonly rows: readonly (Row & { readonly series: string })[];
  /** The names of the rows, from top to bottom. */
  readonly names: readonly string[];
  /** The axis of the values. */
  readonly x: Spec;
  /** Properties of the axis with the names. */
  readonly axis?: Spec;
  /** The encodings of colour and shape, needed if a row has several dots. */
  readonly marks?: Spec;
  readonly statistic?: string;
  readonly heading?: string;
  readonly width?: number;
}

const ROW_HEIGHT = 28;

export function dotPanel({
  rows,
  names,
  x,
  axis,
  marks,
  statistic: metric,
  heading,
  width = widthBeside(names) - (axis?.title ? 24 : 0),
}: DotPanel): Spec {
  const encoding = {
    x,
    y: nameAxis('series', names, axis),
    ...(marks ?? { color: { value: OKABE_ITO.blue } }),
  };
  return {
    ...(heading !== undefined && { title: heading }),
    width,
    height: Math.max(70, ROW_HEIGHT * names.length),
    layer: dots(rows, encoding, metric === undefined ? {} : { statistic: metric }),
  };
}
