/** Draws faults in time charts as shaded bands, each labelled by what happened. */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import { groupRepeated } from '../../src/analysis/results/repeated.js';
import type { ReportData, RunDetail } from '../../src/analysis/results/result.js';
import { joined } from '../../src/kernel/collect.js';
import { timeScale } from './axes.js';
import { faultText } from './fault-text.js';
import { seconds, short } from './text.js';
import { INK, LABEL_SIZE, textWidth } from './theme.js';
import { plotWidth } from './width.js';

/** Maximum number of lines of labels above a panel. */
const LINES_MAX = 3;
const LINE_HEIGHT = 15;
/** Maximum number of separate bands. */
const BANDS_MAX = 100;
/** Maximum number of faults that the notes describe. */
const NOTES_MAX = 5;

export type Fault = Pick<RunDetail['faults'][number], 'text' | 'kind' | 'nodes' | 'from_s' | 'to_s'>;

/** An event other than a fault. It is labelled above the panel, as a fault is. */
export interface Mark {
  readonly from_s: number;
  readonly label: string;
}

export interface BandOptions {
  readonly marks?: readonly Mark[];
  /** Width of the panel in pixels. */
  readonly width?: number;
  /** Whether the panel shows a single run, so that labels can name the nodes that were affected in that run. */
  readonly oneRun?: boolean;
}

interface Label extends Spec {
  readonly from_s: number;
  readonly label: string;
  /** The left and right end of the text, in pixels. */
  readonly left: number;
  readonly right: number;
  /** The line above the panel, counted upwards from 0. */
  readonly line: number;
}

/** The data about the runs that a time-series panel needs. */
interface Timed {
  readonly detail: Pick<RunDetail, 'faults'>;
  readonly result: Pick<ReportData['result'], 'seeds'>;
}

/** A panel over time, with the fault bands drawn behind `layers`. The first panel also shows the faults' labels. */
export function timePanel(
  { detail, result }: Timed,
  span: Span,
  height: number,
  first: boolean,
  layers: readonly Spec[],
  { width = plotWidth(), oneRun = result.seeds.length === 1 }: BandOptions = {},
): Spec {
  return {
    width,
    height,
    layer: [...faultBands(detail.faults, span, first, { width, oneRun }), ...layers],
  };
}

/** Lists the faults in notes if there are so many that some may not get a label. */
export function faultNotes(faults: readonly Fault[], span: Span): string[] {
  const seen = faults.filter((fault) => overlaps(fault, span));
  if (seen.length <= LINES_MAX) return [];
  const groups = groupRepeated(seen);
  const listed = groups.slice(0, NOTES_MAX).map(({ text }) => short(text, 110));
  const more = groups.length > NOTES_MAX ? `; and ${groups.length - NOTES_MAX} more` : '';
  return [`Shaded: ${listed.join('; ')}${more}.`];
}

/** Formats the period of a fault, such as `10–20 s` or `at 12.5 s`. */
export function period(fault: { readonly from_s: number; readonly to_s: number }): string {
  if (fault.from_s === fault.to_s) return `at ${seconds(fault.from_s)}`;
  return `${Number(fault.from_s.toFixed(3))}–${seconds(fault.to_s)}`;
}

const overlaps = (fault: Fault, [from, to]: Span): boolean => fault.to_s >= from && fault.from_s <= to;

/** The faults within `span`, clipped to it and sorted by their start. */
export const faultsWithin = (faults: readonly Fault[], span: Span): Fault[] =>
  faults
    .filter((fault) => overlaps(fault, span))
    .map((fault) => ({
      ...fault,
      from_s: Math.max(fault.from_s, span[0]),
      to_s: Math.min(fault.to_s, span[1]),
    }))
    .sort((a, b) => a.from_s - b.from_s);

/** Shades the periods in which faults were active. If `labels` is true, the faults are named above the panel. */
export function faultBands(
  faults: readonly Fault[],
  span: Span,
  labels: boolean,
  options: BandOptions = {},
): Spec[] {
  const periods = faultsWithin(faults, span).map(({ from_s: from, to_s: to }) => ({ from, to }));
  const { marks = [] } = options;
  if (periods.length + marks.length === 0) return [];
  // Hundreds of overlapping bands would be opaque, so they are merged.
  const many = periods.length > BANDS_MAX;
  const values = (many ? joined(periods) : periods).map(({ from, to }) => ({ from_s: from, to_s: to }));
  const x = timeScale(span, 'from_s');
  const band: Spec = {
    data: { values },
    mark: {
      type: 'rect',
      color: INK.band,
      fillOpacity: 0.07,
      stroke: many ? null : INK.band,
      strokeOpacity: 0.14,
    },
    encoding: { x, x2: { field: 'to_s' } },
  };
  const rule = { type: 'rule', color: INK.line, strokeDash: [2, 3] };
  const times = marks.map(({ from_s }) => ({ from_s }));
  const behind = [
    ...(periods.length > 0 ? [band] : []),
    ...(marks.length > 0 ? [{ data: { values: times }, mark: rule, encoding: { x } }] : []),
  ];
  if (!labels) return behind;
  const data = { values: faultLabels(faults, span, options) };
  const above = (pixels: number) => ({ expr: `-${pixels} - ${LINE_HEIGHT} * datum.line` });
  return [
    ...behind,
    { data, mark: { type: 'rule', color: INK.line, y: 0, y2: above(LINE_HEIGHT) }, encoding: { x } },
    {
      data,
      mark: {
        type: 'text',
        align: 'left',
        baseline: 'bottom',
        color: INK.soft,
        x: { expr: 'datum.left' },
        y: above(2),
      },
      encoding: { text: { field: 'label' } },
    },
  ];
}

/**
 * Places each label beside a tick at the start of its band, on the lowest line on which it crosses no other label or
 * tick. A fault that repeats is labelled once. A label for which there is no room is omitted.
 */
export function faultLabels(
  faults: readonly Fault[],
  span: Span,
  { width = plotWidth(), oneRun = false, marks = [] }: BandOptions = {},
): Label[] {
  const seen = faultsWithin(faults, span);
  const pixel = (time_s: number) => Math.round(((time_s - span[0]) / (span[1] - span[0])) * width);
  const named = seen.map((fault) => ({
    ...fault,
    label: faultText(fault, oneRun && seen.length <= LINES_MAX),
  }));
  const all = [...named, ...marks].sort((a, b) => a.from_s - b.from_s);
  const groups = [...Map.groupBy(all, ({ label }) => label)];
  const placed: Label[] = [];
  const passesMark = ({ from_s, left }: Label) =>
    left < pixel(from_s) && marks.some((mark) => mark.from_s < from_s && pixel(mark.from_s) > left);
  // Labels are placed from right to left, so that earlier labels pass above the ticks of later ones.
  for (const [text, alike] of groups.slice(0, BANDS_MAX).reverse()) {
    const label = alike.length > 1 ? `${text} (${alike.length} times)` : text;
    const { from_s } = alike[0]!;
    const tick = pixel(from_s);
    const length = Math.ceil(textWidth(label, LABEL_SIZE));
    const sides = [tick + 4, tick - 4 - length].filter((left) => left >= 0 && left + length <= width);
    const free = Array.from({ length: LINES_MAX }, (_, line) => line)
      .flatMap((line) => sides.map((left): Label => ({ from_s, label, left, right: left + length, line })))
      // Keep a mark's label off the lowest line if it would hide the start of a fault there.
      .filter(
        ({ line, left }) =>
          line > 0 ||
          !marks.includes(alike[0]!) ||
          !seen.some((fault) => pixel(fault.from_s) > left - 2 && pixel(fault.from_s) < tick),
      )
      // A label to the left of an earlier mark would suggest the wrong order.
      .sort((a, b) => Number(passesMark(a)) - Number(passesMark(b)))
      .find((own) => !placed.some((other) => collide(own, other, pixel)));
    if (free !== undefined) placed.unshift(free);
  }
  return placed;
}

function collide(a: Label, b: Label, pixel: (time_s: number) => number): boolean {
  if (a.line === b.line) return a.left < b.right + 12 && b.left < a.right + 12;
  const [lower, upper] = a.line < b.line ? [a, b] : [b, a];
  return pixel(upper.from_s) > lower.left - 2 && pixel(upper.from_s) < lower.right + 2;
}
