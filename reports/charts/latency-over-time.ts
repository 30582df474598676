/**
 * Charts latency over time against its bound. A percentile that falls on a failed request was not measured, so the line
 * has a gap there, and a panel below shows the error rate.
 */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { groupedBy, joined, sumOf } from '../../src/kernel/collect.js';
import { tidy, timeScale } from './axes.js';
import { errorPanel, errorsOf, errorsOfClients, errorText, hasErrors } from './error-rate.js';
import { notDrawn, type Remarks, runFrame, sentences } from './frame.js';
import { group } from './marks.js';
import { brief, quantileName, seconds, shortNames } from './text.js';
import { FAILING, LABEL_SIZE, OKABE_ITO, SERIES, textWidth } from './theme.js';
import {
  type BoundedSeries,
  boundsOn,
  intervalText,
  isLatency,
  populationOf,
  statisticName,
  verdictTitle,
  violates,
} from './verdicts.js';
import { atTime, type Line, type Panel, peakOf, spanOf, windowPanels, windowStep } from './windows.js';

type Window = ReportData['latencyOverTime'][number];

/** What the chart shows: the lines of one statistic, and the error rate of the same operations. */
interface View {
  readonly title: string;
  readonly remarks: Remarks;
  readonly statistic: string;
  readonly lines: readonly Line[];
  readonly errors: Line;
  /** The start times of the windows in which the statistic falls on a failed request. */
  readonly unanswered: readonly number[];
}

export const latencyOverTime: Chart = {
  name: 'latency-over-time',
  title: 'Latency over time',
  question: 'When was latency high, and was there a fault at that time?',
  howToRead: (data) =>
    sentences(
      'Each point covers the requests that started in one time window. The line has a gap where too few requests succeeded to measure it.',
      leadOf(data) !== undefined &&
        'The dashed line is the bound. It applies to all requests of that period together, so a single window may exceed it.',
    ),
  needs: 'time windows with enough operations for a percentile',
  applies: (data) => leadOf(data) !== undefined || plainWindows(data).some(isMeasured),
  proves: (data) => leadOf(data)?.text,
  spec,
};

const isMeasured = ({ missing }: Window): boolean => missing === undefined;

/** The failed bounds on client latency. If there are any, the chart focuses on them. */
const failedOf = (data: ReportData): BoundedSeries[] =>
  boundsOn(data, (series) => isLatency(series) && series.measuredAt === 'client').filter(
    ({ verdict }) => verdict === 'fail',
  );

function leadOf(data: ReportData): BoundedSeries | undefined {
  const failed = failedOf(data);
  return (failed.length > 0 ? failed : boundsOn(data, isLatency)).find(({ series }) =>
    series.windows.some((each) => each.value !== null || each.isUnanswered),
  );
}

/** The windows to draw if none of the statistics with a bound can be measured per window. */
function plainWindows(data: ReportData): readonly Window[] {
  const [failed] = failedOf(data);
  return data.latencyOverTime.filter(({ client }) => failed === undefined || client === failed.series.of);
}

function spec(data: ReportData): Spec {
  const lead = leadOf(data);
  const { title, remarks, statistic, lines, errors, unanswered } = lead
    ? boundedView(data, lead)
    : plainView(data);
  const span = spanOf(
    data,
    [...lines, errors].flatMap(({ points }) => points),
  );
  const { step } = lines[0]!;
  const failing = failingTimes(unanswered, step, errors);
  const latency: Panel = {
    title: lead && lines.length > 1 ? 'latency' : `${statistic} latency`,
    unit: 'ms',
    lines,
    height: hasErrors(errors) ? 180 : 250,
    bounds: lead ? [lead] : [],
    behind: (width) => unansweredLayers(failing.times, failing.step, span, width),
  };
  const notes = [
    `Each point covers ${seconds(step)}.`,
    unanswered.length > 0 && `The ${statistic} has a gap at the red bar, because too many requests fail.`,
  ];
  const panels = [latency, ...(hasErrors(errors) ? [errorPanel(data, errors, 80)] : [])];
  return runFrame(data, { title, subtitle: remarks, notes, span }, windowPanels(data, span, panels));
}

/** A high percentile needs long windows. Narrows them to the shorter windows of the error rate that have errors. */
export function failingTimes(unanswered: readonly number[], step: number, errors: Line) {
  if (!(errors.step < step)) return { times: unanswered, step };
  const times = unanswered.flatMap((from) => {
    const inside = errors.points.filter(({ time_s }) => time_s >= from && time_s < from + step);
    const failed = inside.filter(({ value }) => (value ?? 0) > 0);
    return (failed.length > 0 ? failed : inside).map(({ time_s }) => time_s);
  });
  return { times, step: errors.step };
}

/** Shows the statistic that has the bound and, for comparison, the median of the same operations. */
function boundedView(data: ReportData, lead: BoundedSeries): View {
  const { series, metric } = lead;
  const statistic = statisticName(series);
  const main: Line = { name: statistic, color: SERIES[0]!, step: series.step_s, points: series.windows };
  const medians = data.latencyOverTime.filter(
    ({ client, operation, quantile }) =>
      client === series.of && operation === series.operation && quantile === 0.5,
  );
  const median = lineOf('p50', OKABE_ITO.sky, medians, windowStep(data.latencyOverTime));
  const errors = errorsOf(series);
  const peak = peakOf(main.points);
  const runs = data.result.seeds.length;
  const isComplete = main.points.every(({ value }) => value !== null);
  const unanswered = series.windows.filter((each) => each.isUnanswered).map(({ time_s }) => time_s);
  return {
    title: verdictTitle(lead),
    statistic,
    errors,
    unanswered,
    lines: statistic !== 'p50' && medians.some(isMeasured) ? [main, median] : [main],
    remarks: [
      sentences(
        lead.verdict === 'pass' &&
          !metric.maximum &&
          violates(metric, peak?.value ?? 0) &&
          'The bound applies to all requests together, not to each window.',
        peak !== undefined &&
          unanswered.length === 0 &&
          (metric.maximum && metric.value !== null && runs > 1
            ? `That is the mean of the maxima of ${runs} runs. The highest in any run is ${brief(peak.value, 'ms')}, ${atTime(peak)}.`
            : `The ${statistic} of the worst ${isComplete ? '' : 'measured '}window is ${brief(peak.value, 'ms')}, ${atTime(peak)}.`),
        errorText(errors),
      ),
      intervalText(metric, data.result),
    ],
  };
}

/** Shows one line per kind of operation, at the highest percentile that can be measured in most windows. */
function plainView(data: ReportData): View {
  const all = plainWindows(data);
  const byQuantile = [...groupedBy(all, ({ quantile }) => quantile)].filter(([, rows]) =>
    rows.some(isMeasured),
  );
  const most = Math.max(...byQuantile.map(([, rows]) => rows.length));
  const [quantile, rows] = byQuantile.sort(([a], [b]) => b - a).find(([, own]) => own.length >= 0.7 * most)!;
  const groups = [...groupedBy(rows, ({ client, operation }) => populationOf({ of: client, operation }))];
  const kinds = groups
    .filter(([name]) => !groups.some(([other]) => other.startsWith(`${name}.`)))
    .filter(([, own]) => own.some(isMeasured));
  const kept = (kinds.length > 0 ? kinds : groups)
    .toSorted(([, a], [, b]) => sumOf(b, (row) => row.operations) - sumOf(a, (row) => row.operations))
    .slice(0, SERIES.length);
  const names = shortNames(
    kept.map(([name]) => name),
    24,
  );
  const lines = kept.map(([, own], i) => lineOf(names[i]!, SERIES[i]!, own, windowStep(all)));
  const shown = kept.flatMap(([, own]) => own);
  const errors = errorsOfClients(data, [...new Set(shown.map(({ client }) => client))]);
  const unanswered = shown.filter((row) => !isMeasured(row)).map(({ time_s }) => time_s);
  const statistic = quantileName(quantile);
  return {
    title: finding(lines, statistic, unanswered),
    statistic,
    lines,
    errors,
    unanswered,
    remarks: [errorText(errors), notDrawn(kinds.length - kept.length, 'more operation')],
  };
}

const lineOf = (name: string, color: string, rows: readonly Window[], step: number): Line => ({
  name,
  color,
  step,
  points: rows
    .map((row) => ({ time_s: row.time_s, value: isMeasured(row) ? row.latency_ms : null }))
    .sort((a, b) => a.time_s - b.time_s),
});

/** Describes the line with the highest peak. */
function finding(lines: readonly Line[], statistic: string, unanswered: readonly number[]): string {
  const top = ({ points }: Line) => peakOf(points)?.value ?? 0;
  const { name, points } = lines.reduce((a, b) => (top(b) > top(a) ? b : a));
  const peak = peakOf(points)!;
  const values = points.flatMap(({ value }) => value ?? []).sort((a, b) => a - b);
  const usual = values[Math.floor((values.length - 1) / 2)]!;
  const subject = `${statistic} latency of ${name}`;
  if (unanswered.length > 0)
    return `${subject} is ${brief(usual, 'ms')} until requests fail at ${seconds(Math.min(...unanswered))}`;
  if (peak.value! <= 1.5 * usual) return `${subject} stays near ${brief(usual, 'ms')}`;
  return `${subject} rises from ${brief(usual, 'ms')} to ${brief(peak.value, 'ms')} ${atTime(peak)}`;
}

/** Marks the windows without a latency by a red bar along the top of the panel, and labels the longest stretch. */
export function unansweredLayers(times: readonly number[], step: number, span: Span, width: number): Spec[] {
  const windows = times
    .toSorted((a, b) => a - b)
    .map((from) => ({ from, to: tidy(Math.min(span[1], from + step), 12) }));
  const rows = joined(windows).map(({ from, to }) => ({ from_s: from, to_s: to, label: 'requests fail' }));
  const longest = rows.toSorted((a, b) => b.to_s - b.from_s - (a.to_s - a.from_s)).slice(0, 1);
  const x = timeScale(span, 'from_s');
  const room = (width * (span[1] - (longest[0]?.from_s ?? 0))) / (span[1] - span[0]);
  const dx = Math.min(3, Math.floor(room - textWidth('requests fail', LABEL_SIZE)));
  const text = { type: 'text', align: 'left', baseline: 'top', y: 8, dx };
  return [
    ...group(rows, { x, x2: { field: 'to_s' } }, [
      { mark: { type: 'rect', color: FAILING, stroke: null, y: 0, y2: 5 } },
    ]),
    ...group(longest, { x, text: { field: 'label' } }, [{ mark: { ...text, color: FAILING } }]),
  ];
}
