/** Charts an expectation's metric against its bound, for a single run or over the points of a sweep. */
import { formatMissing } from '../../src/analysis/format.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ExpectationResult, MetricResult, ReportData } from '../../src/analysis/results/result.js';
import { boundedSubjectOf, counterpart } from '../../src/analysis/results/subject.js';
import type { SweepPoint, SweepResult } from '../../src/analysis/results/sweep.js';
import { highest, valueScale } from './axes.js';
import { dotPanel } from './dot-panel.js';
import { frame, notDrawn, type Remarks, sentences } from './frame.js';
import { group, has, metricsIn, type Row } from './marks.js';
import {
  axisOf,
  parameterTitle,
  settingsText,
  variantsOf,
  variantTitle,
  varyingParameters,
} from './sweep-variants.js';
import { curvePanel } from './swept-panel.js';
import { counted, MAXIMUM_REPORTED, quantity, short, withUnit } from './text.js';
import { INK, SERIES } from './theme.js';
import { boundsOf } from './verdicts.js';

const DOTS_MAX = 30;
const COMMON = { name: 'expectation', title: 'Expectation', needs: 'values of a bounded metric' };

/** The failed expectation of a run, if it has a metric. */
export const failedBound = ({ result, detail }: ReportData): ExpectationResult | undefined =>
  result.expectations.find(
    ({ text, metric }) => metric !== undefined && text === detail.failure?.expectation,
  );

/** The bound that the report of a run is about: the failed one, else an inconclusive one, else the tightest. */
export function leadBound(data: ReportData): ExpectationResult | undefined {
  return data.result.verdict === 'fail' ? failedBound(data) : boundsOf(data)[0];
}

/** The bounded expectation on which the report of a sweep focuses. */
export const sweptBound = ({ points }: SweepResult): ExpectationResult | undefined =>
  boundedSubjectOf(points.map(({ expectations = [] }) => expectations));

export const expectationByValue: Chart<SweepResult> = {
  ...COMMON,
  question: 'For which values does the expectation hold?',
  howToRead: () =>
    'Each mark is the metric at one point of the sweep, with its 95 % confidence interval. The dashed line is the bound.',
  applies(result) {
    const subject = sweptBound(result);
    return subject !== undefined && result.points.some((point) => metricAt(point, subject)?.value != null);
  },
  finding,
  spec,
};

export const metricAt = (
  { expectations }: SweepPoint,
  subject: ExpectationResult,
): MetricResult | undefined => counterpart(subject, expectations)?.metric;

/**
 * States where the bound holds, for example `lag(worker) < 2s holds at 2 of 3 points: lag(worker) is between 120 ms
 * with count 4 and 9.1 s with count 2`.
 */
function finding(result: SweepResult): string {
  const subject = sweptBound(result)!;
  const { name, unit } = subject.metric!;
  const { points } = result;
  const holding = points.filter(({ expectations }) => counterpart(subject, expectations)?.verdict === 'pass');
  const known = points
    .flatMap((point) => {
      const metric = metricAt(point, subject);
      return metric === undefined || (metric.value === null && !isInfinite(metric))
        ? []
        : [{ point, metric }];
    })
    .sort((a, b) => (a.metric.value ?? Number.MAX_VALUE) - (b.metric.value ?? Number.MAX_VALUE));
  const [low, high] = [known[0]!, known.at(-1)!].map(({ point, metric }) => ({
    value: formatMissing(metric) ?? quantity(metric.value, unit),
    at: short(settingsText(result, varyingParameters(result), point.at, true), 60),
  }));
  const range =
    low!.value === high!.value
      ? `is ${low!.value}`
      : `ranges from ${low!.value} (${low!.at}) to ${high!.value} (${high!.at})`;
  return `${subject.text} holds at ${holding.length} of ${counted(points.length, 'point')}; ${name} ${range}`;
}

function spec(result: SweepResult): Spec {
  const subject = sweptBound(result)!;
  const metric = subject.metric!;
  const axis = axisOf(result);
  const isCurve = axis !== undefined && axis.values.length > 1;
  const all = variantsOf(result, axis);
  const variants = all.slice(0, isCurve ? SERIES.length : DOTS_MAX);
  const found = variants.flatMap(({ name, points }) =>
    points.map(({ x, point }) => ({ series: name || metric.name, x, ...marksOf(metricAt(point, subject)) })),
  );
  const top = 1.3 * highest([...metricsIn(found), shown(metric, metric.bound)]);
  const rows = found.map((row) => (row.missing === undefined ? row : { ...row, value: top }));
  const legend = variantTitle(result, axis);
  const body = isCurve
    ? curvePanel({
        rows,
        names: variants.map(({ name }) => name || metric.name),
        ...{ legend, title: withUnit(metric.name, metric.unit), height: 340 },
        ...{ xs: axis.values, xTitle: parameterTitle(axis.parameter), xUnit: axis.parameter.unit },
        limit: { y: shown(metric, metric.bound), label: short(subject.text, 60), isRequired: true },
      })
    : dotsAgainst(metric, rows, legend);
  const subtitle = [
    ...remarks(metric, rows),
    notDrawn(all.length - variants.length, 'more variant'),
    notDrawn(rows.filter(({ value }) => value === null).length, 'undetermined value'),
  ];
  return frame(result, { title: finding(result), subtitle }, body);
}

const remarks = ({ better, maximum }: MetricResult, rows: readonly Row[]): Remarks => [
  sentences(
    `${better === 'lower' ? 'Lower' : 'Higher'} is better.`,
    maximum && MAXIMUM_REPORTED,
    has(rows, 'missing') &&
      'An arrow means that the metric is unbounded, because some work never completes or a backlog keeps growing.',
  ),
];

const isInfinite = ({ missing, at_least_ms }: MetricResult): boolean =>
  missing === 'growing' || at_least_ms !== undefined;

/** Converts a value to the unit of the chart, in which ratios are percentages. */
const shown = ({ unit }: MetricResult, value: number): number => (unit === 'ratio' ? 100 * value : value);

function marksOf(metric: MetricResult | undefined): Row & { readonly value: number | null } {
  if (metric === undefined) return { value: null };
  const [value = null, low = null, high = null] = [metric.value, metric.ciLow, metric.ciHigh].map((each) =>
    each === null ? null : shown(metric, each),
  );
  return { value, low, high, ...(isInfinite(metric) && { missing: metric.missing! }) };
}

function dotsAgainst(
  metric: MetricResult,
  all: readonly (Row & { series: string })[],
  title: string | null,
): Spec {
  const rows = all.filter(({ value }) => value !== null);
  const bound = shown(metric, metric.bound);
  const x = valueScale([...metricsIn(rows), bound], withUnit(metric.name, metric.unit));
  const panel = dotPanel({
    rows,
    names: all.map(({ series }) => series),
    x,
    axis: { title, labelPadding: 8 },
  });
  const rule = group(
    [{ value: bound, label: `bound: ${quantity(metric.bound, metric.unit)}` }],
    { x: { ...x, field: 'value' } },
    [
      { mark: { type: 'rule', strokeDash: [5, 4], strokeWidth: 1.5, color: INK.text } },
      {
        mark: { type: 'text', baseline: 'bottom' },
        encoding: { y: { value: -4 }, text: { field: 'label' } },
      },
    ],
  );
  return { ...panel, layer: [...(panel.layer as Spec[]), ...rule] };
}
