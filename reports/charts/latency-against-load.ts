/**
 * Charts latency percentiles against a swept numeric parameter, with their bounds, theoretical values and error rate.
 *
 * A single design has one curve per percentile. Several designs have one curve each, of the main percentile.
 */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { frame, notDrawn, type Remarks, sentences, stacked } from './frame.js';
import { gapsText, growingPlaces, loadFinding } from './load-text.js';
import { kneeAt, type LoadView, limitsAt, loadView } from './load-view.js';
import { has } from './marks.js';
import {
  isSaturated,
  type Level,
  levelName,
  rowAt,
  type Subject,
  subjectName,
  subjectsOf,
} from './sweep-times.js';
import { curveOf, errorsOf, limitsOf } from './sweep-values.js';
import {
  axisOf,
  isWhole,
  parameterTitle,
  pointsDone,
  type Variant,
  variantsOf,
  variantTitle,
} from './sweep-variants.js';
import { curvePanel, curveWidth, type SweptPanel, type SweptRow } from './swept-panel.js';
import { capital, counted } from './text.js';
import { LEVELS, OKABE_ITO } from './theme.js';

/** The height of all panels together, and of the panel with the error rate. */
const [HEIGHT, ERRORS_HEIGHT] = [310, 85];

export const latencyAgainstLoad: Chart<SweepResult> = {
  name: 'latency-against-load',
  title: 'Latency against load',
  question: 'At which load does latency begin to rise steeply?',
  howToRead: (result) => {
    const view = loadView(result);
    return sentences(
      `Each line is one ${view.variants.length > 1 ? 'variant' : 'percentile'}.`,
      panelsOf(result, view).some(({ rows }) => has(rows, 'low')) &&
        'Its band is the 95 % confidence interval.',
    );
  },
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
  const rows = panels.flatMap((panel) => panel.rows);
  const marks = [
    view.variants.length > 1 && gapsText(view),
    has(rows, 'theory') && 'Thin dashed curves show what theory predicts.',
    rows.some((row) => row.hollow && row.value !== null) && 'Hollow points have saturated servers.',
  ];
  return frame(
    result,
    { title: loadFinding(result), subtitle: [sentences(...marks)], notes: omissions(result, view) },
    stacked(panels.map(curvePanel)),
  );
}

type Part = Pick<SweptPanel, 'rows' | 'title'> & Partial<SweptPanel>;

function panelsOf(result: SweepResult, view: LoadView): SweptPanel[] {
  const { axis, variants, levels, hasErrors } = view;
  const isCompared = variants.length > 1;
  const names = isCompared ? variants.map(({ name }) => name) : levels.map(levelName);
  const legend = isCompared ? variantTitle(result, axis) : null;
  const parts = isCompared ? byVariant(view) : byLevel(view);
  const height = Math.max(100, Math.round((HEIGHT - (hasErrors ? ERRORS_HEIGHT : 0)) / parts.length));
  return [...parts, ...(hasErrors ? [errorRate(result, view)] : [])].map((part, i, all) => ({
    names,
    legend,
    height,
    width: curveWidth(names, legend),
    log: view.log.y,
    xs: axis.values,
    xUnit: axis.parameter.unit,
    xTitle: i === all.length - 1 ? parameterTitle(axis.parameter) : null,
    ...part,
  }));
}

/**
 * One panel for the main percentile. Another statistic gets a panel if it has a bound, or if it is the only statistic
 * with a theoretical value.
 */
function byVariant(view: LoadView): Part[] {
  const { subject, variants, levels, main } = view;
  const isShown = (level: Level) => level === null || limitsAt(view, subject, level).length > 0;
  return [main, ...levels.filter((level) => level !== main && isShown(level))].map((level, i) => ({
    title: `${levelName(level)} (ms)`,
    rows: variants.flatMap((variant) => rowsOf(variant, subject, level, variant.name)),
    limits: limitsAt(view, subject, level),
    isUnlabelled: i > 0,
  }));
}

/** One panel for each client group or resource. */
function byLevel(view: LoadView): Part[] {
  const { subject, others, variants, levels, main } = view;
  const only = variants[0]!;
  return [subject, ...others].map((each) => {
    const knee = kneeAt({ ...view, subject: each }, only);
    const limits = levels.flatMap((level) => limitsAt(view, each, level));
    const places = only.points.map(({ x, point }) => ({ x, missing: rowAt(point, each, main)?.missing }));
    // Mark the knee only if the chart's finding mentions it.
    const isKnee =
      knee !== undefined &&
      each === subject &&
      !places.some(({ missing }) => missing === 'growing') &&
      !growingPlaces(only).some(({ is }) => is);
    return {
      ...(others.length > 0
        ? { heading: capital(subjectName(each)), title: 'ms' }
        : { title: `${subjectName(each)} (ms)` }),
      rows: levels.flatMap((level) => rowsOf(only, each, level, levelName(level))),
      colors: levels.map((level) => LEVELS.find((known) => known.level === level)!.color),
      limits,
      places,
      ...(isKnee &&
        !view.hasErrors &&
        knee.highest.y < (view.limit ?? Infinity) && {
          knee: {
            x: knee.x,
            y: knee.y,
            label: `${levelName(main)} ${isWhole(view.axis) ? 'has doubled' : 'doubles'}`,
          },
        }),
    };
  });
}

function errorRate({ points }: SweepResult, { variants, subject }: LoadView): Part {
  const errors = errorsOf(subject.of, subject.keyClass);
  return {
    title: 'error rate (%)',
    rows: variants.flatMap((variant) => curveOf(variant, errors)).map((row) => ({ ...row, theory: null })),
    limits: limitsOf(points, errors),
    height: ERRORS_HEIGHT,
    isUnlabelled: true,
    ...(variants.length === 1 && { names: [variants[0]!.name], colors: [OKABE_ITO.vermillion] }),
  };
}

const rowsOf = (variant: Variant, subject: Subject, level: Level, series: string): SweptRow[] =>
  curveOf(variant, (point) => rowAt(point, subject, level), series).map((row, i) => ({
    ...row,
    hollow: isSaturated(variant.points[i]!.point),
  }));

function omissions(result: SweepResult, view: LoadView): Remarks {
  const { variants, variantsAll } = view;
  const lost = result.points.reduce((sum, point) => sum + point.lost.length, 0);
  const undone = result.pointsAll - pointsDone(result);
  return [
    variants.length === 1 && gapsText(view),
    variantsAll > variants.length && `${variants.length} of ${variantsAll} variants are drawn.`,
    notDrawn(view.subjectsLeft, 'more client group or resource'),
    lost > 0 && `${counted(lost, 'run')} produced no result.`,
    undone > 0 && `Not run: ${undone} of ${result.pointsAll} points.`,
  ];
}
