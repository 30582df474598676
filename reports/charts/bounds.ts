/** Charts each metric that has an expectation against its bound. Each metric has its own scale. */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { MetricResult, ReportData } from '../../src/analysis/results/result.js';
import { highest, labelledAxis, tidy } from './axes.js';
import { linesOf, notDrawn, runFrame } from './frame.js';
import { group } from './marks.js';
import { briefValue, MAXIMUM_REPORTED, short } from './text.js';
import { alignAt, FAILING, INK, LABEL_SIZE, OKABE_ITO, textWidth } from './theme.js';
import { unmeasuredText } from './unmeasured.js';
import { type Bounded, boundsOf, intervalText, verdictTitle } from './verdicts.js';
import { isForPhone, plotWidth } from './width.js';

const ROWS_MAX = 4;
const HEIGHT = 34;
const COLORS = { pass: OKABE_ITO.blue, fail: FAILING, inconclusive: INK.soft };
const VERBS = { pass: 'holds', fail: 'fails', inconclusive: 'is inconclusive' };

export const expectation: Chart = {
  name: 'expectation',
  title: 'Expectations',
  question: 'How far is each metric from its bound?',
  howToRead: () =>
    'The dot is the metric over all runs, and the bar its 95 % confidence interval. The dashed line is the bound, and values in the shaded range violate it.',
  needs: 'values of a bounded metric',
  applies: (data) => boundsOf(data).length > 0,
  spec,
};

function spec(data: ReportData): Spec {
  const all = boundsOf(data);
  const drawn = all.slice(0, ROWS_MAX);
  return runFrame(
    data,
    {
      title: verdictTitle(all[0]!),
      subtitle: [intervalText(all[0]!.metric, data.result)],
      notes: [
        drawn.some(({ metric }) => metric.maximum) && MAXIMUM_REPORTED,
        notDrawn(all.length - drawn.length, 'more bound'),
      ],
    },
    { vconcat: drawn.map(row), spacing: 14 },
  );
}

/** A share near 100 %, such as availability, gets a scale that ends at 100 % and is long enough to show the margin. */
function domainOf({ value, ciLow, ciHigh, bound, unit }: MetricResult): Span {
  const values = [value, ciLow, ciHigh, bound].filter((each) => each !== null);
  if (unit === 'ratio' && bound >= 0.9)
    return [tidy(Math.max(0, 1 - (1.5 * (1 - Math.min(...values)) || 0.01)), 9), 1];
  const top = tidy(1.3 * highest(values), 3) || 1;
  return [Math.min(0, ...values), unit === 'ratio' ? Math.min(1, top) : top];
}

function row({ text, verdict, observed, metric }: Bounded): Spec {
  const { value, ciLow, ciHigh, bound, unit, better } = metric;
  const [low, high] = domainOf(metric);
  const width = plotWidth() + 30;
  const scale = labelledAxis([low, high], unit, width);
  const x = { ...scale, field: 'value', axis: { ...(scale.axis as Spec), grid: false } };
  const color = COLORS[verdict];
  const shown = briefValue(metric, unit);
  const align = alignAt(((value ?? low) - low) / (high - low), textWidth(shown, LABEL_SIZE) / width);
  const label = { type: 'text', y: 8, align, fontWeight: 'bold' };
  const why = metric.missing === undefined ? observed : unmeasuredText(metric.missing);
  const heading = short(`${short(text, 70)} ${VERBS[verdict]}${value === null ? `: ${why}` : ''}`, 96);
  const to = { x2: { field: 'to' } };
  return {
    title: {
      text: isForPhone() ? linesOf(heading, width) : heading,
      fontWeight: 'normal',
      color: verdict === 'fail' ? FAILING : INK.text,
      offset: 4,
    },
    width,
    height: HEIGHT,
    layer: [
      ...group([{ value: bound, to: better === 'lower' ? high : low }], { x }, [
        {
          mark: { type: 'rect', color: verdict === 'fail' ? FAILING : INK.band, opacity: 0.08, stroke: null },
          encoding: to,
        },
        { mark: { type: 'rule', style: 'bound' } },
      ]),
      ...group(value === null ? [] : [{ value: ciLow ?? value, to: ciHigh ?? value }], { x, ...to }, [
        { mark: { type: 'rule', y: 23, color, strokeWidth: 5, opacity: 0.4 } },
      ]),
      ...group(value === null ? [] : [{ value }], { x }, [
        { mark: { type: 'point', y: 23, size: 110, color } },
        { mark: { ...label, text: shown, style: 'halo' } },
        { mark: { ...label, text: shown, color } },
      ]),
    ],
  };
}
