/** Draws line charts over the time windows of a run. A line has a gap where a window has no value. */

import type { Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { tidy, timeAxis } from './axes.js';
import { timePanel } from './fault-bands.js';
import { byName } from './frame.js';
import { curves, type Row } from './marks.js';

/** Maximum number of windows per line, to limit memory if the step is wrong. */
const WINDOWS_MAX = 5000;
/**
 * With more windows than this, points are drawn smaller. They cannot be omitted, because an isolated value has no line
 * and would be invisible.
 */
const POINTS_UP_TO = 90;

export interface WindowRow extends Row {
  readonly series: string;
  /** Start of the window. */
  readonly time_s: number;
}

export interface Timeline {
  /** Length of a window. */
  readonly step: number;
  /** The whole time span drawn. */
  readonly span: Span;
}

export function timelineOf({ detail }: ReportData, rows: readonly { readonly time_s: number }[]): Timeline {
  const step = windowStep(rows);
  return { step, span: [0, rows.reduce((max, row) => Math.max(max, row.time_s + step), detail.duration_s)] };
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

export interface WindowPanel {
  readonly rows: readonly WindowRow[];
  /** The vertical axis. */
  readonly y: Spec;
}

/** Panels from top to bottom with a common time axis. `statistic` names the column with the values. */
export function windowPanels(
  data: ReportData,
  { step, span }: Timeline,
  panels: readonly WindowPanel[],
  {
    names,
    legend,
    statistic: metric,
    height,
  }: { names: readonly string[]; legend: string; statistic: string; height: number },
): Spec {
  const size = span[1] / step <= POINTS_UP_TO ? 22 : 9;
  return {
    vconcat: panels.map(({ rows, y }, i) => {
      const x = timeAxis(span, 'time_s', i === panels.length - 1 ? undefined : null);
      const encoding = { x, y, color: byName('series', names, legend) };
      const lines = curves(withGaps(rows, step, metric), encoding, {
        statistic: metric,
        mark: { point: { size } },
      });
      return timePanel(data, span, height, i === 0, lines);
    }),
  };
}

/** Creates one point in the middle of each window. A window without a value gets `null`, which leaves a gap in the line. */
function withGaps(rows: readonly WindowRow[], step: number, metric: string): Row[] {
  const indexOf = ({ time_s }: WindowRow): number => Math.round(time_s / step);
  const known = new Map(rows.map((row) => [`${indexOf(row)} ${row.series}`, row]));
  const first = rows.reduce((min, row) => Math.min(min, indexOf(row)), WINDOWS_MAX);
  const last = rows.reduce((max, row) => Math.max(max, indexOf(row)), 0);
  const count = Math.max(0, Math.min(WINDOWS_MAX, last - first + 1));
  return [...new Set(rows.map(({ series }) => series))].flatMap((series) =>
    Array.from(
      { length: count },
      (_, i): Row => ({
        ...{ series, time_s: tidy((first + i + 0.5) * step, 12), [metric]: null },
        ...withoutTime(known.get(`${first + i} ${series}`)),
      }),
    ),
  );
}

const withoutTime = (row: WindowRow | undefined): Row => {
  const { time_s: _, ...rest } = row ?? { time_s: 0 };
  return rest;
};
