/** Charts an expectation's metric against its bound, and chooses the bound that a report is about. */
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { ExpectationResult, MetricResult, ReportData } from '../../src/analysis/results/result.js';
import { boundedSubjectOf, tightestFirst } from '../../src/analysis/results/subject.js';
import type { SweepResult } from '../../src/analysis/results/sweep.js';
import { valueScale } from './axes.js';
import { dotPanel } from './dot-panel.js';
import { type Remarks, runFrame, sentences } from './frame.js';
import { group, has, metricsIn, type Row } from './marks.js';
import { MAXIMUM_REPORTED, quantity, withUnit } from './text.js';
import { INK } from './theme.js';

const COMMON = { name: 'expectation', title: 'Expectation', needs: 'values of a bounded metric' };

/** The failed expectation of a run, if it has a metric. */
export const failedBound = ({ result, detail }: ReportData): ExpectationResult | undefined =>
  result.expectations.find(
    ({ text, metric }) => metric !== undefined && text === detail.failure?.expectation,
  );

/** The bound that the report of a run is about: the failed one, else an inconclusive one, else the tightest. */
export function leadBound(data: ReportData): ExpectationResult | undefined {
  const { verdict, expectations } = data.result;
  if (verdict === 'fail') return failedBound(data);
  return (
    expectations.find((each) => each.metric && each.verdict !== 'pass') ?? tightestFirst(expectations)[0]
  );
}

const VERBS = { pass: 'holds', fail: 'fails', inconclusive: 'is inconclusive' };

export const expectation: Chart = {
  ...COMMON,
  question: 'How far is the metric from its bound?',
  howToRead: () =>
    'The dot is the metric over all runs, and the bar its 95 % confidence interval. The dashed line is the bound.',
  applies: (data) => leadBound(data)?.metric?.value != null,
  spec(data) {
    const { text, verdict, metric, observed } = leadBound(data)!;
    const rows = [{ series: metric!.name, ...marksOf(metric) }];
    return runFrame(
      data,
      { title: `${text} ${VERBS[verdict]}: ${observed}`, subtitle: remarks(metric!, rows) },
      dotsAgainst(metric!, rows, null),
    );
  },
};

/** The bounded expectation on which the report of a sweep focuses. */
export const sweptBound = ({ points }: SweepResult): ExpectationResult | undefined =>
  boundedSubjectOf(points.map(({ expectations = [] }) => expectations));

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
