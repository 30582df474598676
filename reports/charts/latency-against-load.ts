/**
 * Charts latency percentiles against a swept numeric parameter, with theoretical values and the knee of each curve.
 *
 * With a single design, all percentiles share a panel; otherwise each percentile has its own.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { frame, notDrawn, sentences, stacked } from './frame.js';
import { kneesOf, loadFinding, noResponseOf } from './load-text.js';
import { kneeAt, type LoadView, loadView } from './load-view.js';
import { latencyOf, raised } from './lower-bounds.js';
import { marksLegend } from './marks.js';
import {
  isSaturated,
  type Level,
  levelName,
  rowAt,
  type Subject,
  subjectName,
  subjectsOf,
} from './sweep-times.js';
import {
  about,
  axisOf,
  parameterTitle,
  pointsDone,
  type Variant,
  variantsOf,
  variantTitle,
} from './sweep-variants.js';
import { curvePanel, type SweptPanel, type SweptRow } from './swept-panel.js';
import { counted, listed, quantity } from './text.js';
import { LEVELS, SERIES } from './theme.js';

export const latencyAgainstLoad: Chart<SweepResult> = {
  name: 'latency-against-load',
  title: 'Latency against load',
  question: 'At which load does latency begin to rise steeply?',
  howToRead,
  needs: 'latencies over a swept numeric parameter',
  applies: (result) => {
    const axis = axisOf(result);
    if (axis === undefined || subjectsOf(result).length === 0) return false;
    // If there are several variants but only one value on the axis, another chart draws them.
    return axis.values.length > 1 || variantsOf(result, axis).length === 1;
  },
  finding: loadFinding,
  spec,
};

function spec(result: SweepResult): Spec {
  const view = loadView(result);
  const panels = panelsOf(result, view);
  return frame(
    result,
    { title: loadFinding(result), subtitle: remarks(result, view, panels) },
    stacked(panels.map(curvePanel), 'shared'),
  );
}

function panelsOf(result: SweepResult, view: LoadView): SweptPanel[] {
  const { axis, subject, others, variants, levels, main, log } = view;
  const compared = variants.length > 1;
  const [only] = variants;
  const parts = compared
    ? levels.map((level) => ({
        heading: `${levelName(level)} ${subjectName(subject)}`,
        title: `${levelName(level)} (ms)`,
        rows: variants.flatMap((variant) => rowsOf(variant, subject, level, variant.name)),
        knees: level === main ? variants.flatMap((variant) => kneeAt(view, variant) ?? []) : [],
        limit: level === 0.99 ? view.limit : undefined,
      }))
    : [subject, ...others].map((each) => ({
        heading: subjectName(each),
        title: each.metric === 'latency' ? 'latency (ms)' : 'response time (ms)',
        rows: levels.flatMap((level) => rowsOf(only!, each, level, levelName(level))),
        knees: [kneeAt({ ...view, subject: each }, only!) ?? []].flat(),
        limit: each === subject && levels.includes(0.99) ? view.limit : undefined,
      }));
  const alone = parts.length === 1 && !compared;
  return parts.map(({ heading, title, rows, knees, limit }, i): SweptPanel => {
    const knee = compared ? undefined : knees[0];
    return {
      rows: raised(rows, 'value'),
      names: compared ? variants.map(({ name }) => name) : levels.map(levelName),
      colors: compared ? SERIES : levels.map((level) => LEVELS.find((each) => each.level === level)!.color),
      legend: compared ? variantTitle(result, axis) : null,
      title: alone ? `${subjectName(subject)} (ms)` : title,
      log: log.y,
      height: parts.length === 1 ? 360 : 190,
      xs: axis.values,
      xTitle: i === parts.length - 1 ? parameterTitle(axis.parameter) : null,
      xUnit: axis.parameter.unit,
      knees,
      ...(limit !== undefined && { limit: { y: limit, label: `limit of p99: ${quantity(limit, 'ms')}` } }),
      ...(!alone && { heading }),
      ...(knee && {
        kneeLabel: `knee: ${levelName(main)} is twice its minimum at ${about(axis.parameter, knee.x)}`,
      }),
    };
  });
}

function rowsOf({ points }: Variant, subject: Subject, level: Level, series: string): SweptRow[] {
  return points.map(({ x, point }) => {
    const row = rowAt(point, subject, level);
    const { latency_ms: value = null, missing } = latencyOf(row) ?? {};
    const interval = row?.value == null ? { low: null, high: null } : { low: row.ciLow, high: row.ciHigh };
    const metrics = { value, ...interval, theory: row?.theory ?? null, ...(missing && { missing }) };
    return { series, x, ...metrics, hollow: isSaturated(point) };
  });
}

/** Builds the subtitle, which explains the knees, the marks, and any omitted data. */
function remarks(result: SweepResult, view: LoadView, panels: readonly SweptPanel[]): (string | false)[] {
  const { variants, variantsAll, subject, levels } = view;
  const rows = panels.flatMap((panel) => panel.rows);
  const lost = result.points.reduce((sum, point) => sum + point.lost.length, 0);
  const undone = result.pointsAll - pointsDone(result);
  const points = variants.flatMap((variant) => variant.points);
  const few = levels.flatMap((level) => {
    const { length } = points.filter(({ point }) => rowAt(point, subject, level)?.missing === 'too few');
    return length === 0 ? [] : [`${levelName(level)} at ${length}`];
  });
  return [
    variants.length > 1 && kneesOf(view),
    variants.length > 1 && noResponseOf(view),
    variantsAll > variants.length && `${variants.length} of ${variantsAll} variants are drawn.`,
    ...marksLegend(rows, theoryMark(view)),
    notDrawn(view.subjectsLeft, 'more client group or resource'),
    rows.some((row) => row.hollow && row.value !== null) && 'Hollow points: servers were saturated.',
    few.length > 0 &&
      `There were too few operations to measure ${listed(few)} of ${result.points.length} points.`,
    lost > 0 && `${counted(lost, 'run')} produced no result.`,
    undone > 0 && `Not run: ${undone} of ${result.pointsAll} points.`,
  ];
}

/**
 * Describes how theoretical values are drawn. With only one swept value they are strokes, because a line would be
 * invisible.
 */
const theoryMark = ({ axis }: LoadView): string =>
  axis.values.length === 1 ? 'Horizontal strokes' : 'Dashed';

function howToRead(result: SweepResult): string {
  const view = loadView(result);
  const panels = panelsOf(result, view);
  const rows = panels.flatMap((panel) => panel.rows);
  const line =
    view.variants.length > 1
      ? 'Each panel is one percentile, each line one variant'
      : 'Each line is one percentile: at p99, one operation in a hundred is slower';
  return sentences(
    `${line}. The x axis shows ${view.axis.parameter.label}.`,
    ...marksLegend(rows, theoryMark(view), 'Shaded around a line'),
    panels.some(({ knees = [] }) => knees.length > 0) &&
      `The circle marks the knee, the first point at which ${levelName(view.main)} is twice its minimum. Keep the load on the flat side of it.`,
    panels.some(({ limit }) => limit !== undefined) &&
      'The dashed horizontal line is the expected bound on p99.',
    rows.some(({ hollow }) => hollow) &&
      'Hollow points have saturated servers. Unless the queue is bounded, their value depends on the run length.',
  );
}
