/** Draws faults in time charts as shaded, numbered bands, with a legend below the title. */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import { groupRepeated } from '../../src/analysis/results/repeated.js';
import type { ReportData, RunDetail } from '../../src/analysis/results/result.js';
import { joined } from '../../src/kernel/collect.js';
import { timeAxis } from './axes.js';
import { seconds, short } from './text.js';
import { INK, textWidth, WIDTH } from './theme.js';

/** Maximum number of faults in the legend. The table of faults lists all of them. */
const SPELLED_MAX = 4;
const LABEL_SIZE = 11;
/** Maximum number of separate bands. */
const BANDS_MAX = 100;

type Fault = RunDetail['faults'][number];

interface Band extends Record<string, string | number> {
  readonly from_s: number;
  readonly to_s: number;
  readonly label: string;
}

/** A panel over time, with the fault bands drawn behind `layers`. The first panel also shows the faults' numbers. */
export function timePanel(
  { detail: { faults } }: ReportData,
  span: Span,
  height: number,
  first: boolean,
  layers: readonly Spec[],
): Spec {
  return { width: WIDTH, height, layer: [...faultBands(faults, span, first), ...layers] };
}

export function faultKey(faults: readonly Fault[], span: Span): string[] {
  const seen = faults
    .map((fault, i) => ({ fault, number: i + 1 }))
    .filter(({ fault }) => overlaps(fault, span));
  const groups = groupRepeated(seen.map(({ fault }) => fault));
  const repeat = seen.length > SPELLED_MAX && groups.length < seen.length;
  const all = repeat
    ? groups.map(({ text }) => `Shaded: ${short(text, 110)}.`)
    : seen.map(({ fault, number }) => {
        const nodes = fault.nodes.length === 0 ? '' : ` affected ${short(fault.nodes.join(', '), 60)}`;
        return `Shaded ${number}: ${short(fault.text, 70)}${nodes}, ${period(fault)}.`;
      });
  const lines = all.slice(0, repeat ? SPELLED_MAX + 1 : SPELLED_MAX);
  const more = all.length - lines.length;
  return more > 0 ? [...lines, `${more} more faults are shaded; see the table of faults.`] : lines;
}

/** Formats the period of a fault, such as `10–20 s` or `at 12.5 s`. */
export function period(fault: { readonly from_s: number; readonly to_s: number }): string {
  if (fault.from_s === fault.to_s) return `at ${seconds(fault.from_s)}`;
  return `${Number(fault.from_s.toFixed(3))}–${seconds(fault.to_s)}`;
}

const overlaps = (fault: Fault, [from, to]: Span): boolean => fault.to_s >= from && fault.from_s <= to;

/** Shades the periods in which faults were active. If `labels` is true, each band shows its fault's number. */
export function faultBands(faults: readonly Fault[], span: Span, labels: boolean): Spec[] {
  const each = bandRows(faults, span);
  if (each.length === 0) return [];
  // Hundreds of overlapping bands would be opaque, so they are merged.
  const many = each.length > BANDS_MAX;
  const values = many
    ? joined(each.map(({ from_s: from, to_s: to }) => ({ from, to }))).map(({ from, to }) => ({
        from_s: from,
        to_s: to,
        label: '',
      }))
    : each;
  const data = { values };
  const x = timeAxis(span, 'from_s');
  const stroke = many ? null : INK.band;
  const band: Spec = {
    data,
    mark: { type: 'rect', color: INK.band, opacity: 0.09, stroke, strokeWidth: 1 },
    encoding: { x, x2: { field: 'to_s' } },
  };
  const text: Spec = {
    data,
    mark: { type: 'text', align: 'left', baseline: 'bottom', color: INK.soft },
    encoding: { x, y: { value: -4 }, text: { field: 'label' } },
  };
  return labels ? [band, text] : [band];
}

/** Clips the bands to the visible span, and shortens each label so that it ends before the next band. */
export function bandRows(faults: readonly Fault[], span: Span): Band[] {
  const perSecond = WIDTH / (span[1] - span[0]);
  const rows = faults
    .map((fault, i) => ({
      fault,
      from_s: Math.max(fault.from_s, span[0]),
      to_s: Math.min(fault.to_s, span[1]),
      number: i + 1,
    }))
    .filter(({ fault }) => overlaps(fault, span))
    .sort((a, b) => a.from_s - b.from_s || a.number - b.number);
  return rows.map(({ fault, from_s, to_s, number }, i) => {
    const room = ((rows[i + 1]?.from_s ?? span[1]) - from_s) * perSecond - 4;
    const texts = [`${number} ${fault.kind}`, `${number}`];
    return { from_s, to_s, label: texts.find((text) => textWidth(text, LABEL_SIZE) <= room) ?? '' };
  });
}
