/** Charts a metric in sliding windows against a bound that applies to every window, and marks the worst window. */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import type { WindowSeries } from '../../src/analysis/results/worst-window.js';
import { highest, tidy, timeAxis, timeScale, unitAxis } from './axes.js';
import { boundLine } from './bound.js';
import { timePanel } from './fault-bands.js';
import { runFrame, sentences } from './frame.js';
import { unansweredLayers } from './latency-over-time.js';
import { lineLabels, widthBefore } from './line-labels.js';
import { group } from './marks.js';
import { brief, briefValue, capital, seconds } from './text.js';
import { FAILING, INK, SERIES } from './theme.js';
import { type Bounded, boundsOf, verdictTitle } from './verdicts.js';

const HEIGHT = 250;
/** The distances between the ticks of a time-of-day axis, in seconds of the day. */
const TICKS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10_800, 21_600, 43_200, 86_400];
const TICKS_MAX = 9;

export const worstWindow: Chart = {
  name: 'worst-window',
  title: 'Worst window',
  question: 'When was the metric at its worst, and did every window meet the bound?',
  howToRead: () =>
    'Each point is the metric in a sliding window, drawn at the middle of that window. The dashed line is the bound, which every window must meet. The shaded period is the worst window.',
  needs: 'a bound with the clause "in every"',
  applies: (data) => leadOf(data) !== undefined,
  proves: (data) => leadOf(data)?.bounded.text,
  spec,
};

const leadOf = (data: ReportData): { bounded: Bounded; series: WindowSeries } | undefined =>
  boundsOf(data).flatMap((bounded) => {
    const series = data.windows?.find(({ text }) => text === bounded.text);
    return series === undefined ? [] : { bounded, series };
  })[0];

function spec(data: ReportData): Spec {
  const { bounded, series } = leadOf(data)!;
  const { metric, verdict } = bounded;
  const { span, points, worst, clock } = series;
  const [low, high] = domainOf(bounded, series);
  const y = unitAxis([low, high], series.name, metric.unit, HEIGHT);
  const x = clock === undefined ? timeAxis(span, 'time_s') : clockAxis(span, clock);
  const label = `${metric.better === 'lower' ? 'bound' : 'minimum'} ${brief(metric.bound, metric.unit)}`;
  const width = widthBefore([label]);
  const color = verdict === 'fail' ? FAILING : INK.text;
  const failed = points.flatMap(({ time_s, value }) => (value === null ? time_s : []));
  const step =
    (points.at(-1)!.time_s - points[0]!.time_s) / Math.max(1, points.length - 1) || series.window_s;
  const middle = (worst[0] + worst[1]) / 2;
  const isLate = middle > (span[0] + span[1]) / 2;
  const mark =
    metric.value === null ? [] : [{ time_s: middle, value: metric.value, edge_s: worst[isLate ? 0 : 1] }];
  const text = {
    type: 'text',
    text: `worst window: ${briefValue(metric, metric.unit)}`,
    fontWeight: 'bold',
    align: isLate ? 'right' : 'left',
    dx: isLate ? -8 : 8,
    dy: metric.better === 'lower' ? -8 : 8,
  };
  const value = { ...y, field: 'value' };
  const layers = [
    ...group(
      [{ from_s: worst[0], to_s: worst[1] }],
      { x: timeScale(span, 'from_s'), x2: { field: 'to_s' } },
      [{ mark: { type: 'rect', color, opacity: 0.14, stroke: null } }],
    ),
    ...unansweredLayers(
      failed.map((time) => time - step / 2),
      1.5 * step,
      span,
      width,
    ),
    ...group(points, { x, y: value }, [
      {
        mark: {
          type: points.length > 1 ? 'line' : 'point',
          color: SERIES[0]!,
          strokeWidth: 1.8,
          strokeJoin: 'round',
        },
      },
    ]),
    ...boundLine({ value: metric.bound }, span, y),
    ...group(mark, { x: timeScale(span, 'time_s'), y: value }, [
      { mark: { type: 'point', size: 70, color } },
    ]),
    ...group(mark, { x: timeScale(span, 'edge_s'), y: value }, [
      { mark: { ...text, style: 'halo' } },
      { mark: { ...text, color } },
    ]),
    ...lineLabels([{ name: label, y: (HEIGHT * (high - metric.bound)) / (high - low) }], width, HEIGHT),
  ];
  return runFrame(
    data,
    {
      title:
        metric.value === null
          ? `${bounded.text} ${verdict === 'fail' ? 'fails' : 'is inconclusive'}`
          : verdictTitle(bounded),
      subtitle: [subtitleOf(bounded, series, data.result.seeds.length)],
      notes: [
        `Each point covers ${seconds(series.window_s)} of the run with seed ${series.seed}.`,
        failed.length > 0 && 'The line has a gap at the red bar, because too many requests fail.',
      ],
      span,
    },
    { vconcat: [timePanel(data, span, HEIGHT, true, layers, { width })] },
  );
}

function subtitleOf(
  { metric, observed, seeds }: Bounded,
  { lengthened }: WindowSeries,
  runs: number,
): string {
  if (metric.value === null) return `Worst window: ${observed}.`;
  const note = runs > 1 && seeds.length > 0 ? `violated in ${seeds.length} of ${runs} runs` : lengthened;
  return sentences(
    runs === 1
      ? `The metric has this value ${metric.window?.text}.`
      : `The value is the mean of ${runs} runs, and the line shows a typical run.`,
    note !== undefined && `${capital(note)}.`,
  );
}

/** A share near 100 %, such as availability, gets a scale that ends at 100 % and is long enough to show the margin. */
function domainOf({ metric: { bound, unit, better } }: Bounded, { points }: WindowSeries): Span {
  const values = [bound, ...points.flatMap(({ value }) => value ?? [])];
  if (unit === 'ratio' && better === 'higher' && bound >= 0.9)
    return [tidy(Math.max(0, 1 - (1.25 * (1 - Math.min(...values)) || 0.01)), 9), 1];
  const top = tidy(1.15 * highest(values), 3) || 1;
  return [Math.min(0, ...values), unit === 'ratio' ? Math.min(1, top) : top];
}

/** A time axis whose labels are times of day. */
function clockAxis(span: Span, { day_s, start_h }: NonNullable<WindowSeries['clock']>): Spec {
  const speed = 86_400 / day_s;
  const [from, to] = span.map((time) => start_h * 3600 + time * speed) as [number, number];
  const step =
    TICKS.find((each) => (to - from) / each <= TICKS_MAX) ??
    86_400 * Math.ceil((to - from) / 86_400 / TICKS_MAX);
  const first = Math.ceil(from / step - 1e-9);
  const ticks = Array.from(
    { length: Math.floor(to / step + 1e-9) - first + 1 },
    (_, i) => (first + i) * step,
  );
  const clock = `(datum.value * ${speed} + ${start_h * 3600 + 0.5}) * 1000`;
  const axis = timeAxis(span, 'time_s');
  const values = ticks.map((tick) => tidy((tick - start_h * 3600) / speed, 12));
  const labelExpr = `utcFormat(${clock}, '${step < 60 ? '%H:%M:%S' : step >= 43_200 ? 'day %-d, %H:%M' : '%H:%M'}')`;
  return { ...axis, axis: { ...(axis.axis as Spec), title: 'time of day', values, labelExpr } };
}
