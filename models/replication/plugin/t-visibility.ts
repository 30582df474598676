/**
 * The t-visibility chart, which shows for each setting of a sweep how soon an acknowledged write is visible to reads,
 * and at what latency.
 *
 * It combines figure 6 and table 4 of P. Bailis et al., "Probabilistically bounded staleness for practical partial
 * quorums", PVLDB 5(8), 2012.
 */

import {
  ARROWS_LEGEND,
  byName,
  colorIn,
  curves,
  dotPanel,
  frame,
  group,
  has,
  INK,
  levelName,
  metricsIn,
  notDrawn,
  OKABE_ITO,
  percent,
  quantity,
  raised,
  SERIES,
  sentences,
  textWidth,
  valueScale,
  WIDTH,
} from '../../../reports/charts/toolkit.js';
import type { Chart, Spec, SweepResult } from '../../../src/plugin.js';
import { describeVisibility, quantileOf, type Setting, settingsOf, soonest } from './visibility.js';

const CURVES_MAX = 6;
const ROWS_MAX = 24;
const ALWAYS_COLOR = OKABE_ITO.black;

export const tVisibility: Chart<SweepResult> = {
  name: 't-visibility',
  title: 'Write visibility and latency',
  question: 'How soon is a write visible to reads, and how much latency does earlier visibility cost?',
  howToRead: (result) =>
    sentences(
      'In the upper panel, each curve is one setting. It shows the share of reads that return a write, against the time since the write was acknowledged. Shaded bands are 95 % confidence intervals.',
      `The lower panel shows the ${levelName(quantileOf(result))} latency for the same settings. Further left is faster.`,
      hasTheory(settingsOf(result)) &&
        'Dashed lines and vertical ticks show the prediction of the WARS model, which is computed independently of the simulation.',
    ),
  needs: 'settings to compare (at least two are needed, each with two or more delays in probeAfter)',
  applies: (result) => settingsOf(result).length > 1,
  finding,
  spec,
};

const hasTheory = (settings: readonly Setting[]): boolean => settings.some(({ seen }) => has(seen, 'theory'));

/**
 * One curve of the chart. Each setting that can miss a write has a separate curve, and all other settings share one
 * curve.
 */
interface Curve {
  readonly name: string;
  readonly color: string;
  readonly setting: Setting;
}

function curvesOf(settings: readonly Setting[]): readonly Curve[] {
  const partial = settings.filter(({ always }) => !always).slice(0, CURVES_MAX);
  const always = settings.filter((each) => each.always);
  const [one] = always;
  const own = partial.map((setting, i): Curve => ({ name: setting.name, color: SERIES[i]!, setting }));
  if (one === undefined) return own;
  const name = always.length === 1 ? one.name : `${always.length} settings that never miss a write`;
  return [...own, { name, color: ALWAYS_COLOR, setting: one }];
}

/** The sum of the operations' latencies; infinite if an operation got no response. */
const total = ({ costs }: Setting): number =>
  costs.reduce((sum, { latency_ms, missing }) => sum + (missing === undefined ? latency_ms : Infinity), 0);
const hasNoResponse = (setting: Setting): boolean => total(setting) === Infinity;
const cheapest = (settings: readonly Setting[]): Setting | undefined =>
  settings.toSorted((a, b) => total(a) - total(b) || 0)[0];

/**
 * Summarises the chart, as in `44 % of reads see a write immediately with R = 1, W = 1; all do with R = 3, W = 1, for
 * 15 ms instead of 11.4 ms`.
 */
function finding(result: SweepResult): string {
  const settings = settingsOf(result);
  const first = cheapest(settings)!;
  const strict = cheapest(settings.filter(({ always }) => always));
  if (first.always) return `${first.name} is fastest, and every write is visible immediately`;
  const seen = `${percent(first.seen[0]!.share)} of reads see a write ${soonest(first)} with ${first.name}`;
  if (strict === undefined || first.costs.length === 0 || hasNoResponse(strict)) return seen;
  return `${seen}; all do with ${strict.name}, at a latency of ${quantity(total(strict), 'ms')} instead of ${quantity(total(first), 'ms')}`;
}

function spec(result: SweepResult): Spec {
  const settings = settingsOf(result);
  const drawnCurves = curvesOf(settings);
  const rows = settings.filter(({ costs }) => costs.length > 0).toSorted((a, b) => total(a) - total(b) || 0);
  const drawn = rows.slice(0, ROWS_MAX);
  const level = levelName(quantileOf(result));
  const operations = [...new Set(drawn.flatMap(({ costs }) => costs.map(({ operation }) => operation)))];
  return frame(
    result,
    {
      title: finding(result),
      subtitle: [
        drawn.length > 0 && `Sorted by the sum of the ${level} latencies of ${operations.join(' and ')}.`,
        hasTheory(settings) && 'Dashed lines and vertical ticks show the theoretical prediction.',
        drawn.some(hasNoResponse) && ARROWS_LEGEND,
        notDrawn(settings.filter(({ always }) => !always).length - CURVES_MAX, 'more curve'),
        notDrawn(rows.length - ROWS_MAX, 'more setting'),
      ],
    },
    {
      vconcat: [
        seenPanel(drawnCurves),
        ...(drawn.length > 0 ? [costPanel(drawn, drawnCurves, level, operations)] : []),
      ],
      spacing: 26,
      resolve: { scale: { color: 'independent', shape: 'independent' } },
    },
  );
}

function seenPanel(drawn: readonly Curve[]): Spec {
  const rows = drawn.flatMap(({ name, setting }) => setting.seen.map((each) => ({ series: name, ...each })));
  const times = [...new Set(rows.map(({ after_ms }) => after_ms))].sort((a, b) => a - b);
  const lowest = rows.reduce((low, each) => Math.min(low, each.low ?? each.share), 1);
  const encoding = {
    x: {
      field: 'after_ms',
      type: 'quantitative',
      // The scale is linear near 0 and logarithmic beyond, because most writes are visible early but the tail is long.
      scale: {
        type: 'symlog',
        constant: times.find((time) => time > 0) ?? 1,
        domain: [times[0]!, times.at(-1)!],
        nice: false,
      },
      axis: {
        title: 'time since the write was acknowledged (ms)',
        values: times,
        format: ',.12~g',
        grid: false,
      },
    },
    y: {
      type: 'quantitative',
      scale: { domain: [Math.floor(lowest * 10) / 10, 1], nice: false },
      axis: { title: 'share of reads that see the write', format: '.0%', tickCount: 6 },
    },
    color: byName(
      'series',
      drawn.map(({ name }) => name),
      null,
      drawn.map(({ color }) => color),
    ),
  };
  const layer = curves(rows, encoding, { statistic: 'share', mark: { point: { size: 44 } } });
  return { width: WIDTH, height: 300, layer };
}

const OPERATION_COLORS = [OKABE_ITO.sky, OKABE_ITO.vermillion, OKABE_ITO.purple, OKABE_ITO.orange];
const OPERATION_SHAPES = ['circle', 'square', 'diamond', 'triangle-up'];

/**
 * Draws the latency panel. Each row shows one setting, with the colour of its curve on the left and a summary of its
 * visibility on the right.
 */
function costPanel(
  settings: readonly Setting[],
  drawn: readonly Curve[],
  level: string,
  operations: readonly string[],
): Spec {
  const rows = raised(
    settings.flatMap(({ name, costs }) => costs.map((cost) => ({ series: name, ...cost }))),
  );
  const reported = settings.map((setting) => ({
    series: setting.name,
    summary: describeVisibility(setting),
    // Settings that never miss a write share one curve.
    color: setting.always
      ? ALWAYS_COLOR
      : (drawn.find(({ name }) => name === setting.name)?.color ?? INK.line),
  }));
  const width = WIDTH - Math.ceil(Math.max(...reported.map((each) => textWidth(each.summary, 11))));
  const panel = dotPanel({
    rows,
    names: settings.map(({ name }) => name),
    statistic: 'latency_ms',
    x: valueScale(metricsIn(rows, 'latency_ms'), `${level} latency (ms)`),
    axis: { labelPadding: 22 },
    marks: {
      color: byName('operation', operations, null, OPERATION_COLORS),
      shape: byName('operation', operations, null, OPERATION_SHAPES),
    },
    width,
  });
  const beside = group(reported, { y: { field: 'series', type: 'nominal' } }, [
    {
      mark: { type: 'point', shape: 'square', size: 110, color: colorIn('color') },
      encoding: { x: { value: -13 } },
    },
    {
      mark: { type: 'text', align: 'left' },
      encoding: { x: { value: width + 10 }, text: { field: 'summary' } },
    },
  ]);
  return { ...panel, layer: [...(panel.layer as Spec[]), ...beside] };
}
