/** Charts the metrics that models record, by node group. Distributions are drawn as curves, and ratios as dots. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { MeasureRow, ReportData } from '../../src/analysis/results/result.js';
import { highest, shareAxis, tidy, valueScale } from './axes.js';
import { byName, runFrame } from './frame.js';
import { dots, metricsIn } from './marks.js';
import { capital, quantity } from './text.js';
import { OKABE_ITO, SERIES, WIDTH } from './theme.js';

export const measures: Chart = {
  name: 'measures',
  title: 'Model metrics',
  question: 'How do the groups of nodes compare?',
  howToRead: () =>
    'A curve shows the share of samples at or below each value (the cumulative distribution). Dots are shares, with the 95 % confidence interval over the runs.',
  needs: 'model metrics with enough samples',
  applies: (data) => data.measures.some((row) => isOnCurve(row) || row.unit === 'ratio'),
  spec,
};

/** Whether a row is a quantile with a value. Quantiles that include unfinished work have none, so the curve ends there. */
const isOnCurve = ({ quantile, value }: MeasureRow): boolean => quantile !== null && value !== null;

function spec(data: ReportData): Spec {
  const names = [...new Set(data.measures.map((row) => row.measure))];
  const all = names.map((name) => data.measures.filter((row) => row.measure === name));
  const panels = all.flatMap((rows) => {
    if (rows[0]!.unit === 'ratio') return [shares(rows)];
    const curve = rows.filter(isOnCurve);
    return curve.length === 0 ? [] : [distribution(curve)];
  });
  return runFrame(
    data,
    { title: 'Model metrics by node group', subtitle: all.map(finding) },
    { vconcat: panels, resolve: { scale: { color: 'independent' } } },
  );
}

/** The empirical distribution function of each group. */
function distribution(rows: readonly MeasureRow[]): Spec {
  const groups = [...new Set(rows.map((row) => row.of))].slice(0, SERIES.length);
  const { measure, unit } = rows[0]!;
  const title = `${measure}${unit === 'ms' ? ' (ms)' : ''}, log scale`;
  return {
    width: WIDTH,
    height: 300,
    data: {
      values: rows
        .filter((row) => groups.includes(row.of))
        .map(({ of, quantile, value }) => ({ group: of, share: quantile, value })),
    },
    mark: { type: 'line', interpolate: 'step-after' },
    encoding: {
      x: {
        field: 'value',
        type: 'quantitative',
        scale: {
          type: 'log',
          domain: logDomain(rows.flatMap((row) => row.value ?? [])),
          nice: false,
          clamp: true,
        },
        axis: { title, tickCount: 10, format: '~g' },
      },
      y: { ...shareAxis('share at or below'), field: 'share' },
      color: byName('group', groups, 'group'),
      order: { field: 'share' },
    },
  };
}

/** One dot per group, with its interval. */
function shares(rows: readonly MeasureRow[]): Spec {
  const values = rows.map(({ of, value, ciLow, ciHigh }) => ({ group: of, value, low: ciLow, high: ciHigh }));
  const { axis, ...y } = valueScale(metricsIn(values), rows[0]!.measure, false);
  const encoding = {
    x: { field: 'group', type: 'nominal', sort: null },
    y: { ...y, axis: { ...(axis as Spec), format: '.0%' } },
    color: { value: OKABE_ITO.blue },
  };
  return { width: WIDTH, height: 260, layer: dots(values, encoding, { along: 'y' }) };
}

/** States the main finding, such as `Median election time: db 180 ms, log 210 ms.` */
function finding(rows: readonly MeasureRow[]): string | false {
  const { measure, unit } = rows[0]!;
  const typical = rows.filter(({ quantile }) => quantile === (unit === 'ratio' ? null : 0.5)).slice(0, 8);
  const parts = typical
    .map(({ of, value, samples: metrics, unfinished }) => {
      const lost =
        unfinished === undefined ? '' : ` (${quantity(unfinished / metrics, 'ratio')} never finished)`;
      return `${of} ${value === null ? 'none' : quantity(value, unit)}${lost}`;
    })
    .join(', ');
  return typical.length > 0 && `${capital(unit === 'ratio' ? measure : `median ${measure}`)}: ${parts}.`;
}

/** The domain with padding, so that curves stay away from the frame. 0 is drawn at the edge. */
function logDomain(values: readonly number[]): [number, number] {
  const positive = values.filter((value) => value > 0);
  if (positive.length === 0) return [0.1, 1];
  return [tidy(Math.min(...positive) / 1.1, 3), tidy(highest(positive) * 1.1, 3)];
}
