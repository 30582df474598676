/**
 * Draws panels of lines over the time windows of a run. The panels share the time axis, and all scales are linear. A line
 * has a gap where a window has no value.
 */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { highest, tidy, timeAxis, unitAxis } from './axes.js';
import { boundLine, periodsOf } from './bound.js';
import { type Timed, timePanel } from './fault-bands.js';
import { lineLabels, widthBefore } from './line-labels.js';
import { group } from './marks.js';
import { brief, seconds } from './text.js';
import type { BoundedSeries } from './verdicts.js';

/** A line with at most this many windows is drawn as steps, because slopes would suggest values that were not measured. */
const STEPS_UP_TO = 20;

export interface Point {
  /** Start of the window. */
  readonly time_s: number;
  readonly value: number | null;
}

export interface Line {
  /** Its label, or the empty string for none. */
  readonly name: string;
  readonly color: string;
  /** Length of a window, in seconds. */
  readonly step: number;
  /** The points in the order of time. */
  readonly points: readonly Point[];
  /** Whether the area under the line is shaded. */
  readonly isFilled?: boolean;
  /** The value is known to be 0 until this time. The window that contains this time is drawn starting from it. */
  readonly zeroUntil_s?: number;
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

/** `value` replaces the bound if the panel shows the complement of the metric. */
interface PanelBound {
  readonly metric: Pick<BoundedSeries['metric'], 'bound' | 'unit' | 'better'>;
  readonly series: Pick<BoundedSeries['series'], 'span' | 'during'>;
  readonly value?: number;
  readonly label?: string;
}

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
  readonly bounds?: readonly PanelBound[];
  /** Further layers behind the lines, for a panel of the given width. */
  readonly behind?: (width: number) => readonly Spec[];
}

/** The time of a run, including the windows in `rows`. A long warm-up without windows is left out. */
export function spanOf({ detail }: ReportData, rows: readonly { readonly time_s: number }[]): Span {
  const end = rows.reduce((max, row) => Math.max(max, row.time_s), detail.duration_s);
  const start = rows.reduce((min, row) => Math.min(min, row.time_s), end);
  return [start > 0.1 * end && start < end ? start : 0, end];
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

/** The window with the highest value, if any window has a value. */
export const peakOf = (points: readonly Point[]): Point | undefined =>
  points.reduce<Point | undefined>(
    (a, b) => (b.value !== null && b.value > (a?.value ?? -Infinity) ? b : a),
    undefined,
  );

/** Names a window by its start, such as `at 31 s`. */
export const atTime = ({ time_s }: Pick<Point, 'time_s'>): string => `at ${seconds(time_s)}`;

/** Stacks the panels from top to bottom. Bounds are labelled on the right. Lines are too, if a panel has several. */
export function windowPanels(data: Timed, span: Span, panels: readonly Panel[]): Spec {
  const named = panels.map(({ lines, isNamed }) =>
    lines.length > 1 || isNamed ? lines.filter(({ name }) => name !== '') : [],
  );
  const labels = panels.flatMap(({ bounds = [] }) => bounds.map(boundLabel));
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
      ...bounds.map((bound) => ({ name: boundLabel(bound), y: top(bound.value ?? bound.metric.bound) })),
    ];
    const layers = [
      ...(behind?.(width) ?? []),
      ...lines.toReversed().flatMap((line) => lineLayers(line, span, { x, y })),
      ...bounds.flatMap(({ metric, series, value = metric.bound }) => {
        const measured: Span = [Math.max(span[0], series.span[0]), series.span[1]];
        return boundLine({ value, periods: periodsOf(series.during, data.detail.faults, measured) }, span, y);
      }),
      ...lineLabels(ends, width, height),
    ];
    return timePanel(data, span, height, i === 0, layers, { width });
  });
  return { vconcat, spacing: 10 };
}

const boundLabel = ({ metric, label }: PanelBound): string =>
  label ?? `${metric.better === 'lower' ? 'bound' : 'minimum'} ${brief(metric.bound, metric.unit)}`;

function domainOf({ lines, bounds = [], unit }: Panel): Span {
  const values = lines.flatMap(({ points }) => points.map(({ value }) => value ?? 0));
  const top = Math.max(
    1.08 * highest(values),
    1.2 * highest(bounds.map(({ metric, value }) => value ?? metric.bound)),
  );
  return [0, tidy(unit === 'ratio' ? Math.min(1, top) : top, 3) || (unit === 'ratio' ? 0.01 : 1)];
}

/** Draws one point in the middle of each window. A value without neighbours gets a dot, because it has no line. */
function lineLayers(
  { name, color, step, points, isFilled, zeroUntil_s = -Infinity }: Line,
  span: Span,
  axes: { x: Spec; y: Spec },
): Spec[] {
  const rows = points.flatMap(({ time_s, value }, i) => {
    const isOnset = value !== null && time_s <= zeroUntil_s && zeroUntil_s < time_s + step;
    const from = Math.max(span[0], isOnset ? zeroUntil_s : time_s);
    const to = Math.min(span[1], time_s + step);
    const times = points.length <= STEPS_UP_TO ? [from, to] : [(from + to) / 2];
    const own = times.map((time) => ({ series: name, time_s: tidy(time, 12), value }));
    if (isOnset) own.unshift({ series: name, time_s: tidy(from, 12), value: 0 });
    const isAfterGap = i > 0 && time_s - points[i - 1]!.time_s > 1.5 * step;
    return isAfterGap ? [{ series: name, time_s: tidy(time_s - step / 2, 12), value: null }, ...own] : own;
  });
  if (rows.every(({ value }) => value === null))
    return group([{ time_s: 0, value: 0 }], encodingOf(axes), [{ mark: { type: 'line' } }]);
  const alone = rows.filter(
    ({ value }, i) => value !== null && rows[i - 1]?.value == null && rows[i + 1]?.value == null,
  );
  return [
    ...group(rows, encodingOf(axes), [
      isFilled === true && {
        mark: { type: 'area', color, opacity: 0.18 },
        encoding: { y: { field: 'value', stack: null } },
      },
      { mark: { type: 'line', color, strokeWidth: rows.length > 150 ? 1.4 : 2, strokeJoin: 'round' } },
    ]),
    ...group(alone, encodingOf(axes), [{ mark: { type: 'point', color, size: 24 } }]),
  ];
}

const encodingOf = ({ x, y }: { x: Spec; y: Spec }): Spec => ({ x, y: { ...y, field: 'value' } });
