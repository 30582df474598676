/**
 * Defines the fonts, colours and sizes of all charts. The colours are safe for colour-blind readers.
 *
 * Colours are those of M. Okabe and K. Ito, "Color Universal Design" (2008).
 */

import type { Spec } from '../../src/analysis/results/chart.js';
import { sumOf } from '../../src/kernel/collect.js';

/** The bundled font; Verdana as a fallback has similar proportions. */
export const FONT = 'DejaVu Sans, Verdana, sans-serif';

export const PADDING = 12;

export const widestOf = (texts: readonly string[]): number =>
  texts.reduce((max, text) => Math.max(max, textWidth(text, LABEL_SIZE)), 0);

export const INK = { text: '#222222', soft: '#4a4a4a', line: '#8a8a8a', grid: '#e8e8e8', band: '#000000' };

export const OKABE_ITO = {
  blue: '#0072B2',
  vermillion: '#D55E00',
  green: '#009E73',
  purple: '#CC79A7',
  orange: '#E69F00',
  sky: '#56B4E9',
  black: '#000000',
  yellow: '#F0E442',
};

/** The colours of series, in order of use. Yellow is too faint on white, and vermillion would look like a failure. */
export const SERIES: readonly string[] = [
  OKABE_ITO.blue,
  OKABE_ITO.orange,
  OKABE_ITO.green,
  OKABE_ITO.purple,
  OKABE_ITO.sky,
  OKABE_ITO.black,
  '#8C6D31',
];

/** Colours and shapes of percentiles in all charts; `null` is the mean. */
export const LEVELS = [
  { level: null, color: OKABE_ITO.orange, shape: 'cross' },
  { level: 0.5, color: OKABE_ITO.sky, shape: 'circle' },
  { level: 0.9, color: OKABE_ITO.green, shape: 'square' },
  { level: 0.99, color: OKABE_ITO.blue, shape: 'triangle-up' },
  { level: 0.999, color: OKABE_ITO.purple, shape: 'diamond' },
];

/** The legend label and the colour of each operation outcome. */
export const OUTCOMES = {
  ok: { label: 'ok: took effect', color: OKABE_ITO.sky },
  no: { label: 'no: negative result, no effect', color: OKABE_ITO.blue },
  fallback: { label: 'fallback response', color: OKABE_ITO.green },
  restarted: { label: 'aborted and restarted', color: OKABE_ITO.yellow },
  fail: { label: 'fail: had no effect', color: OKABE_ITO.orange },
  info: { label: 'info: outcome unknown', color: OKABE_ITO.purple },
};

/** Colour of everything that belongs to a failure. */
export const FAILING = '#B3261E';

/** The smallest font size. A chart that is scaled down from 760 to 700 pixels still shows it at 11 pixels. */
export const LABEL_SIZE = 12;

/** Widths of the font's characters as shares of the font size, rounded up. */
const CHARACTER_WIDTHS: readonly (readonly [RegExp, number])[] = [
  [/[ ',.IJijl·]/, 0.32],
  [/[!()\-/:;[\]frt|]/, 0.42],
  [/[*?_cksxvyzFL–]/, 0.6],
  [/[a-lnopqu\dµEPSTY]/, 0.64],
  [/[A-LN-VXZ]/, 0.78],
];

/** Upper estimate of a text's width in pixels, to place labels. */
export function textWidth(text: string, fontSize: number, weight: 'normal' | 'bold' = 'normal'): number {
  const widths = [...text].map((each) => CHARACTER_WIDTHS.find(([set]) => set.test(each))?.[1] ?? 1);
  return sumOf(widths) * fontSize * (weight === 'bold' ? 1.15 : 1);
}

/** A sequential colour scale that also works in greyscale: ColorBrewer's YlGnBu (C. Brewer, 2002). */
export const LIGHT_TO_DARK = ['#ffffd9', '#c7e9b4', '#7fcdbb', '#41b6c4', '#1d91c0', '#225ea8', '#0c2c84'];

/**
 * The alignment that keeps a label inside its panel. `at` is the label's position and `half` is half its width, both as
 * shares of the panel's width.
 */
export const alignAt = (at: number, half: number): 'left' | 'center' | 'right' =>
  at < half ? 'left' : at > 1 - half ? 'right' : 'center';

/** Vega-Lite's configuration for all charts. */
export const CONFIG: Spec = {
  font: FONT,
  aria: false,
  view: { stroke: null },
  concat: { spacing: 18 },
  area: { opacity: 0.2 },
  point: { filled: true, size: 70, opacity: 1 },
  rect: { stroke: 'white' },
  text: { fontSize: LABEL_SIZE, color: INK.text },
  tick: { thickness: 2, color: INK.text },
  style: {
    theory: { strokeWidth: 1.6, strokeDash: [5, 4], color: INK.text },
    bound: { strokeWidth: 1.5, strokeDash: [7, 4], color: INK.text },
    helper: { strokeWidth: 1, strokeDash: [2, 3], color: INK.soft },
    ring: { filled: false, size: 140, strokeWidth: 1.8, color: INK.text },
    // An outline behind text, so that it is readable over lines.
    halo: { stroke: 'white', strokeWidth: 4, strokeJoin: 'round' },
  },
  axis: {
    labelFontSize: LABEL_SIZE,
    titleFontSize: LABEL_SIZE,
    titleFontWeight: 'normal',
    titlePadding: 8,
    labelColor: INK.text,
    titleColor: INK.text,
    labelLimit: 460,
    gridColor: INK.grid,
    domainColor: INK.line,
    tickColor: INK.line,
  },
  axisXDiscrete: { labelAngle: 0 },
  axisYDiscrete: { grid: true, ticks: false },
  legend: {
    labelFontSize: LABEL_SIZE,
    titleFontSize: LABEL_SIZE,
    titleFontWeight: 'normal',
    labelColor: INK.text,
    titleColor: INK.text,
    labelLimit: 320,
    orient: 'bottom',
    columns: 4,
    titleOrient: 'left',
    symbolOpacity: 1,
    symbolSize: 120,
    gradientLength: 300,
  },
  // This styles the titles of panels. `frame.ts` styles the title of the whole chart.
  title: {
    anchor: 'start',
    fontSize: 12,
    frame: 'group',
    offset: 6,
    color: INK.text,
    subtitleFontSize: LABEL_SIZE,
    subtitleColor: INK.soft,
    subtitleLineHeight: 17,
    subtitlePadding: 6,
  },
};
