/** Charts the metrics that models record, by node group. Distributions are drawn as curves, and ratios as dots. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { MeasureRow, ReportData } from '../../src/analysis/results/result.js';
import { highest, inTimeUnit, logTicks, shareAxis, spreadsWidely, tidy, unitAxis } from './axes.js';
import { dotPanel } from './dot-panel.js';
import { byName, notDrawn, runFrame } from './frame.js';
import { group, metricsIn } from './marks.js';
import { pixelOn } from './pixels.js';
import { brief, capital, short, shortNames } from './text.js';
import { alignAt, LABEL_SIZE, SERIES, textWidth } from './theme.js';
import { type Bounded, boundsOf, verdictTitle } from './verdicts.js';
import { widthBeside } from './width.js';

const PANELS_MAX = 2;

type Rows = readonly MeasureRow[];

export const measures: Chart = {
  name: 'measures',
  title: 'Model metrics',
  question: 'How do the groups of nodes compare?',
  howToRead: () =>
    'A curve shows the share of samples at or below each value (the cumulative distribution). Dots are shares, with the 95 % confidence interval over the runs.',
  needs: 'model metrics with enough samples that differ',
  applies: (data) => measuresOf(data).length > 0,
  spec,
};

/** Whether a row is a quantile with a value. The curve ends at the first quantile that falls on unfinished work. */
const isOnCurve = ({ quantile, value }: MeasureRow): boolean => quantile !== null && value !== null;

/** The bounds on a measure. An expectation names the measure by its key, and is in the same unit. */
const boundsOn = (data: ReportData, rows: Rows): Bounded[] =>
  boundsOf(data).filter(
    ({ metric, series }) =>
      series === undefined &&
      rows.some(
        ({ key, of, unit }) =>
          metric.row.of === of && metric.unit === unit && metric.name.split(/[^\w-]+/).includes(key),
      ),
  );

/** The rows of the times that an expectation bounds, directly or as one of `series`. */
export const boundedDurations = (data: ReportData, series: readonly string[]): Rows =>
  data.measures.filter(
    (row) => row.unit === 'ms' && (series.includes(row.key) || boundsOn(data, [row]).length > 0),
  );

/** Groups the rows by measure, with the measures that have a bound first, in the order of those bounds. Measures with only one number are omitted. */
function measuresOf(data: ReportData): Rows[] {
  const all = [...Map.groupBy(data.measures, ({ measure }) => measure).values()];
  const drawn = (rows: Rows) => (rows[0]!.unit === 'ratio' ? rows : rows.filter(isOnCurve));
  const texts = boundsOf(data).map(({ text }) => text);
  const rank = (rows: Rows) =>
    Math.min(texts.length, ...boundsOn(data, rows).map(({ text }) => texts.indexOf(text)));
  return all
    .filter((rows) => new Set(drawn(rows).map(({ value }) => value)).size > 1)
    .sort((a, b) => rank(a) - rank(b));
}

function spec(data: ReportData): Spec {
  const all = measuresOf(data);
  const drawn = all.slice(0, PANELS_MAX);
  const isLog = drawn.every((rows) => rows[0]!.unit !== 'ratio' && spreadsWidely(valuesOf(rows)));
  const namesOf = (rows: Rows) =>
    shortNames(
      rows.map(({ of }) => of),
      30,
    );
  // The panels are aligned, so all of them leave room for the names beside the dots.
  const width = widthBeside(drawn.filter((rows) => rows[0]!.unit === 'ratio').flatMap(namesOf));
  const panels = drawn.map((rows) => {
    const names = namesOf(rows);
    const bounds = boundsOn(data, rows);
    const { measure, unit } = rows[0]!;
    const isShare = unit === 'ratio';
    const dots = rows.map(({ value, ciLow, ciHigh }, i) => ({
      series: names[i]!,
      value,
      low: ciLow,
      high: ciHigh,
    }));
    const values = [
      ...(isShare ? metricsIn(dots) : valuesOf(rows)),
      ...bounds.map(({ metric }) => metric.bound),
    ];
    const x = isLog
      ? logAxis(values, measure, unit)
      : unitAxis([0, tidy(1.05 * highest(values), 3) || 1], measure, unit, width);
    const panel = isShare
      ? dotPanel({ rows: dots, names, x, width })
      : distribution(rows.filter(isOnCurve), x, width, drawn.length > 1 ? 130 : 250);
    return {
      ...panel,
      layer: [
        ...(panel.layer as Spec[]),
        ...bounds.slice(0, 1).flatMap((bound) => boundRule(bound, x, width)),
      ],
    };
  });
  const unmet = boundsOn(data, drawn[0]!).filter(({ verdict }) => verdict !== 'pass');
  const [first, ...others] = [...unmet.slice(0, 1).map(verdictTitle), ...drawn.map(finding)];
  return runFrame(
    data,
    {
      title: first!,
      subtitle: [...others.map((text) => `${text}.`), notDrawn(all.length - drawn.length, 'more metric')],
    },
    { vconcat: panels, resolve: { scale: { color: 'independent' } } },
  );
}

const valuesOf = (rows: Rows): number[] => rows.filter(isOnCurve).map(({ value }) => value!);

/** The empirical distribution function of each group. */
function distribution(rows: Rows, x: Spec, width: number, height: number): Spec {
  const groups = [...new Set(rows.map((row) => row.of))].slice(0, SERIES.length);
  const names = shortNames(groups, 30);
  const values = rows
    .filter((row) => groups.includes(row.of))
    .map(({ of, quantile, value }) => ({ group: names[groups.indexOf(of)]!, share: quantile, value }));
  const encoding = {
    x: { ...x, field: 'value' },
    y: { ...shareAxis('share at or below'), field: 'share' },
    color: byName('group', names, null),
    order: { field: 'share' },
  };
  return { width, height, layer: group(values, encoding, [{ mark: { type: 'line' } }]) };
}

function boundRule({ text, metric }: Bounded, x: Spec, width: number): Spec[] {
  const label = short(text, 50);
  const align = alignAt(pixelOn(x, metric.bound, width) / width, textWidth(label, LABEL_SIZE) / 2 / width);
  return group([{ bound: metric.bound }], { x: { ...x, field: 'bound' } }, [
    { mark: { type: 'rule', style: 'bound' } },
    { mark: { type: 'text', text: label, align, baseline: 'bottom', y: -3 } },
  ]);
}

/** States the main finding, such as `Median election time: 180 ms for db, 210 ms for log`. With many groups, it gives the range. */
function finding(rows: Rows): string {
  const { measure, unit } = rows[0]!;
  const typical = rows.filter(({ quantile }) => quantile === (unit === 'ratio' ? null : 0.5));
  const sorted = typical.toSorted((a, b) => (a.value ?? Infinity) - (b.value ?? Infinity));
  const parts = (typical.length > 2 ? [sorted[0]!, sorted.at(-1)!] : typical).map(
    ({ of, value, samples, unfinished }) => {
      const lost =
        unfinished === undefined ? '' : ` (${brief(unfinished / samples, 'ratio')} did not complete)`;
      return `${value === null ? 'none' : brief(value, unit)} for ${of}${lost}`;
    },
  );
  if (parts.length === 0) return `The distribution of ${measure}`;
  const name = capital(unit === 'ratio' ? measure : `median ${measure}`);
  return `${name}: ${typical.length > 2 ? `from ${parts.join(' to ')}` : parts.join(', ')}`;
}

/** A logarithmic axis with padding, so that curves stay away from its ends. 0 is drawn at the edge. */
function logAxis(values: readonly number[], measure: string, unit: string): Spec {
  const positive = values.filter((value) => value > 0);
  const low = tidy(Math.min(...positive) / 1.1, 3);
  const high = tidy(highest(positive) * 1.1, 3);
  const encoding = {
    type: 'quantitative',
    scale: { type: 'log', domain: [low, high], nice: false, clamp: true },
    axis: {
      title: `${measure}, log scale`,
      values: logTicks(low, high).filter((tick) => tick >= low && tick <= high),
      format: ',.12~g',
    },
  };
  return unit === 'ms' ? inTimeUnit(encoding) : encoding;
}
