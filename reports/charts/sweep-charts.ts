/** The metrics of the standard charts of a sweep: expectations, latencies, aborts and the models' measures. */

import type { ExpectationResult, Row } from '../../src/analysis/results/result.js';
import { counterpart } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { highest } from './axes.js';
import { sweptBound } from './expectation.js';
import { expectationGrid } from './expectation-grid.js';
import { defineSweepChart } from './sweep-chart.js';
import { comparedValue, courseOf } from './sweep-finding.js';
import { comparedExpectations } from './sweep-outcomes.js';
import {
  isReported,
  type Level,
  levelName,
  levelsOf,
  mainLevel,
  rowAt,
  type Subject,
  subjectName,
  subjectsOf,
} from './sweep-times.js';
import { differs, extremesText, limitsOf, measuredText, type RowAt, valuesAt } from './sweep-values.js';
import { setting } from './sweep-variants.js';
import { errorRate, pointsOf, type SweepView, type SweptMetric, unitOf } from './sweep-view.js';
import { capital, MAXIMUM_REPORTED, quantity } from './text.js';

export const expectationByValue = defineSweepChart({
  name: 'expectation',
  title: 'Expectation',
  question: 'For which values does the expectation hold?',
  howToRead: 'A dashed line is a bound.',
  needs: 'values of a bounded metric',
  metrics(result, { axis, variants }) {
    // Only a table of variants can show several expectations, or one without a metric.
    const shown = axis === undefined ? comparedExpectations(result) : [sweptBound(result) ?? []].flat();
    const metrics = shown
      .filter(({ metric }) => metric || variants.length > 1)
      .map((each) => metricOf(each, result));
    const hasValue = ({ expectation, at }: (typeof metrics)[number]) =>
      expectation.metric === undefined || result.points.some((point) => isReported(at(point)));
    return metrics.some(hasValue) ? metrics : [];
  },
});

function metricOf(expectation: ExpectationResult, { points }: SweepResult) {
  const { text, metric } = expectation;
  // Availability is shown as the error rate, because values near 100 % cannot be told apart.
  if (metric?.row.metric === 'availability' && metric.row.operation === 'all') {
    const errors = errorRate(metric.row.of);
    if (points.some(errors.at)) return { ...errors, heading: capital(errors.name), expectation };
  }
  const at: RowAt = ({ expectations }) => {
    const own = counterpart(expectation, expectations)?.metric;
    return own && { ...own, ...own.row, runs: 0 };
  };
  return { name: metric?.name ?? text, at, expectation, note: metric?.maximum === true && MAXIMUM_REPORTED };
}

export const latencyAgainstLoad = defineSweepChart({
  name: 'latency-against-load',
  title: 'Latency against load',
  question: 'At which load does latency begin to rise steeply?',
  needs: 'latencies over a swept numeric parameter',
  form: 'curves',
  metrics(result, { variants }) {
    const [subject, ...others] = subjectsOf(result);
    if (subject === undefined) return [];
    const { points } = result;
    const isBounded = (level: Level) => limitsOf(points, latency(subject, level).at).length > 0;
    const main = isBounded(0.99) ? 0.99 : mainLevel(points, subject);
    const levels = levelsOf(points, subject, main);
    if (variants.length === 1)
      return [
        subject,
        ...others.toSorted((a, b) => longestQueue(points, b) - longestQueue(points, a)),
      ].flatMap((each) => levels.map((level) => latency(each, level, each === subject && level === main)));
    // With several variants, each statistic needs a panel. The mean is among the levels only if theory predicts it.
    const further = levels.filter((level) => level !== main && (level === null || isBounded(level)));
    return [main, ...further].map((level) => latency(subject, level));
  },
});

export const latencyByVariant = defineSweepChart({
  name: 'latency-by-variant',
  title: 'Latency by variant',
  question: 'Which design is faster, for the typical operation and for the slowest?',
  needs: 'latencies of variants at the same load',
  form: 'bars',
  metrics(result) {
    const [subject] = subjectsOf(result);
    if (subject === undefined || expectationGrid(result) !== undefined) return [];
    const main = mainLevel(result.points, subject);
    return levelsOf(result.points, subject, main).map((level) => latency(subject, level, level === main));
  },
});

const latency = (subject: Subject, level: Level, isInTitle = false) => ({
  name: `${levelName(level)} ${subjectName(subject)}`,
  heading: `${level === null ? 'Mean' : levelName(level)} ${subject.metric === 'latency' ? 'latency' : 'response time'}`,
  at: (point: SweepPoint) => rowAt(point, subject, level),
  percentile: { latency: subjectName(subject), level },
  isInTitle,
});

/** The longest mean queue of a station at any point. */
const longestQueue = (points: readonly SweepPoint[], { of }: Subject): number =>
  highest(
    points.map(({ rows }) => rows.find((row) => row.metric === 'queue length' && row.of === of)?.value ?? 0),
  );

export const aborts = defineSweepChart({
  name: 'aborts',
  title: 'Tail latency and aborts',
  question: 'What does each isolation mechanism cost?',
  howToRead: 'Latency includes all restarts of a transaction. The abort rate is a share of all attempts.',
  needs: 'aborts, and enough transactions for a p99 at several points',
  metrics({ points }) {
    const at: RowAt = ({ rows }) =>
      rows.find(({ metric, operation }) => metric === 'aborted' && operation === 'all');
    const aborted = points.map(at).find((row) => row?.value);
    if (aborted === undefined) return [];
    const p99 = latency({ metric: 'latency', of: aborted.of }, 0.99);
    return points.map(p99.at).filter(isReported).length > 1
      ? [p99, { name: 'abort rate', at, isInTitle: true }]
      : [];
  },
});

export const measuresByValue = defineSweepChart({
  name: 'measures-by-value',
  title: 'Model metrics by swept parameter',
  question: 'How do the metrics of the models change with the swept parameter?',
  needs: 'metrics of the models that differ between the points',
  metrics: (_, { variants }) => measuresAt(pointsOf(variants)),
  finding: measureFinding,
});

/** The means of the measures that differ between the points or have a bound. A maximum takes the place of its mean. */
function measuresAt(points: readonly SweepPoint[]): SweptMetric[] {
  const isMeasure = ({ measured, after_ms, quantile = 1 }: Row) =>
    measured !== undefined && after_ms === undefined && quantile === 1;
  const rows = points.flatMap((point) => point.rows).filter((row) => isMeasure(row) && row.value !== null);
  const all = [...Map.groupBy(rows, ({ of, metric }) => `${of} ${metric}`).values()].flatMap((own) => {
    const { metric, of, quantile } = own.find((row) => row.quantile === 1) ?? own[0]!;
    const at: RowAt = (point) =>
      point.rows.find(
        (row) => isMeasure(row) && row.quantile === quantile && row.metric === metric && row.of === of,
      );
    const name = quantile === 1 ? `maximum ${metric}` : metric;
    const isBounded = limitsOf(points, at).length > 0;
    // The title reports the first metric, so metrics with a bound come first, and metrics that are always 0 come last.
    const rank = 2 * Number(!isBounded) + Number(points.every((point) => !at(point)?.value));
    return isBounded || differs(points.map(at)) ? { name, at, of, rank } : [];
  });
  const hasOneGroup = all.every(({ of }) => of === all[0]!.of);
  return all
    .sort((a, b) => a.rank - b.rank)
    .map(({ name, at, of }) => ({ name, at, heading: capital(hasOneGroup ? name : `${name} (${of})`) }));
}

/** The name of a measure can be any phrase, so it cannot be the subject of a verb. */
function measureFinding(view: SweepView): string {
  const { axis, variants, main } = view;
  const name = capital(main.name);
  const unit = unitOf(main, pointsOf(variants));
  if (axis === undefined) return `${name}: ${extremesText(valuesAt(variants, main.at), unit)}`;
  const [first, ...later] = courseOf(main, variants[0]!);
  const last = later.at(-1);
  if (variants.length === 1 && last !== undefined)
    return `${name}: ${measuredText(first!.y, unit)} at ${setting(axis.parameter, first!.x)}, and ${measuredText(last.y, unit)} at ${quantity(last.x, axis.parameter.unit ?? 'count')}`;
  const x = comparedValue(view, axis)!;
  return `${name} at ${setting(axis.parameter, x)}: ${extremesText(valuesAt(variants, main.at, x), unit)}`;
}
