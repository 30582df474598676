/**
 * Draws panels of lines over the time windows of a run. The panels share the time axis, and all scales are linear. A line
 * has a gap where a window has no value.
 */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import { highest, tidy, timeAxis, unitAxis } from './axes.js';
import { boundLine } from './bound.js';
import { lineLabels, widthBefore } from './line-labels.js';
import { group } from './marks.js';

interface Point {
  /** Start of the window. */
  readonly time_s: number;
  readonly value: number | null;
}

interface Line {
  /** Its label, or the empty string for none. */
  readonly name: string;
  readonly color: string;
  /** Length of a window, in seconds. */
  readonly step: number;
  /** The points in the order of time. */
  readonly points: readonly Point[];
  /** Whether the area under the line is shaded. */
  readonly isFilled?: boolean;
}

/** A line with one value for each `step` seconds from the start of the run. */
export const lineOf = (
  name: string,
  color: string,
  step: number,
  values: readonly (number | null)[],
): Line => ({
  name,
  color,
  step,
  points: values.map((value, i) => ({ time_s: tidy(i * step, 12), value })),
});

export interface Panel {
  /** The title of the vertical axis. */
  readonly title: string;
  /** The unit of the values: `ms`, `ratio`, `1/s` or `count`. */
  readonly unit: string;
  readonly height: number;
  readonly lines: readonly Line[];
  /** Whether to label the line even if it is the only one. */
  readonly isNamed?: boolean;
  /** The range of the vertical axis. The default is from 0 to slightly above all values and bounds. */
  readonly domain?: Span | undefined;
  readonly bounds?: readonly { readonly value: number; readonly label: string }[];
  /** Further layers behind the lines, for a panel of the given width. */
  readonly behind?: (width: number) => readonly Spec[];
}

/** The smallest distance between windows; 1 s if there is only one. */
export function windowStep(rows: readonly { readonly time_s: number }[]): number {
  const times = [...new Set(rows.map((row) => row.time_s))].sort((a, b) => a - b);
  const steps = times.slice(1).map((time, i) => time - times[i]!);
  return steps.length === 0
    ? 1
    : tidy(
        steps.reduce((a, b) => Math.min(a, b)),
        12,
      );
}

/** Stacks the panels from top to bottom. Bounds are labelled on the right. Lines are too, if a panel has several. */
export function windowPanels(span: Span, panels: readonly Panel[]): Spec {
  const named = panels.map(({ lines, isNamed }) =>
    lines.length > 1 || isNamed ? lines.filter(({ name }) => name !== '') : [],
  );
  const labels = panels.flatMap(({ bounds = [] }) => bounds.map(({ label }) => label));
  const width = widthBefore([...named.flat().map(({ name }) => name), ...labels]);
  const vconcat = panels.map((panel, i) => {
    const { title, unit, height, lines, bounds = [], behind } = panel;
    const [low, high] = panel.domain ?? domainOf(panel);
    const y = unitAxis([low, high], title, unit, height);
    const x = timeAxis(span, 'time_s', i === panels.length - 1 ? undefined : null);
    const top = (value: number) => (height * (high - value)) / (high - low);
    const ends = [
      ...named[i]!.map(({ name, color, points }) => ({
        name,
        color,
        y: top(points.findLast(({ value }) => value !== null)?.value ?? low),
      })),
      ...bounds.map(({ label, value }) => ({ name: label, y: top(value) })),
    ];
    const layers = [
      ...(behind?.(width) ?? []),
      ...lines.toReversed().flatMap((line) => lineLayers(line, span, { x, y })),
      ...bounds.flatMap(({ value }) => boundLine({ value }, span, y)),
      ...lineLabels(ends, width, height),
    ];
    return { width, height, layer: layers };
  });
  return { vconcat, spacing: 10 };
}

function domainOf({ lines, bounds = [], unit }: Panel): Span {
  const values = lines.flatMap(({ points }) => points.map(({ value }) => value ?? 0));
  const top = Math.max(1.08 * highest(values), 1.2 * highest(bounds.map(({ value }) => value)));
  return [0, tidy(unit === 'ratio' ? Math.min(1, top) : top, 3) || (unit === 'ratio' ? 0.01 : 1)];
}

/** Draws each value as a step over its window. */
function lineLayers(
  { name, color, step, points, isFilled }: Line,
  span: Span,
  { x, y }: { x: Spec; y: Spec },
): Spec[] {
  const rows = points.flatMap(({ time_s, value }) =>
    [time_s, Math.min(span[1], time_s + step)].map((time) => ({
      series: name,
      time_s: tidy(time, 12),
      value,
    })),
  );
  const encoding = { x, y: { ...y, field: 'value' } };
  if (rows.every(({ value }) => value === null))
    return group([{ time_s: 0, value: 0 }], encoding, [{ mark: { type: 'line' } }]);
  return group(rows, encoding, [
    isFilled === true && {
      mark: { type: 'area', color, opacity: 0.18 },
      encoding: { y: { field: 'value', stack: null } },
    },
    { mark: { type: 'line', color, strokeWidth: 1.6 } },
  ]);
}
