/**
 * The t-visibility chart, which shows for each setting of a sweep how soon an acknowledged write is visible to reads,
 * and at what latency.
 *
 * It combines figure 6 and table 4 of P. Bailis et al., "Probabilistically bounded staleness for practical partial
 * quorums", PVLDB 5(8), 2012.
 */

import {
  barMarks,
  barTable,
  cellOf,
  curvePanel,
  frame,
  has,
  levelName,
  notDrawn,
  OKABE_ITO,
  percent,
  SERIES,
  sentences,
  stacked,
  WIDTH,
} from '../../../reports/charts/toolkit.js';
import type { Chart, Spec, SweepResult } from '../../../src/plugin.js';
import { quantileOf, type Setting, settingsOf, soonest } from './visibility.js';

const CURVES_MAX = 6;
const ROWS_MAX = 12;
const ALWAYS_COLOR = OKABE_ITO.black;

export const tVisibility: Chart<SweepResult> = {
  name: 't-visibility',
  title: 'Write visibility and latency',
  question: 'How soon is a write visible to reads, and how much latency does earlier visibility cost?',
  howToRead: (result) =>
    sentences(
      'Each curve is one setting. It shows the share of reads that return a write, against the time since the write was acknowledged.',
      hasTheory(settingsOf(result)) &&
        'The prediction comes from the WARS model, which is computed independently of the simulation.',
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
  const name = always.length === 1 ? one.name : `${always.length} other settings`;
  return [...own, { name, color: ALWAYS_COLOR, setting: one }];
}

/** The sum of the operations' latencies; infinite if an operation got no response. */
const total = ({ costs }: Setting): number => costs.reduce((sum, { value }) => sum + (value ?? Infinity), 0);
const cheapest = (settings: readonly Setting[]): Setting | undefined =>
  settings.toSorted((a, b) => total(a) - total(b) || 0)[0];

/** Compares the fastest setting with the fastest one that never misses a write. */
function finding(result: SweepResult): string {
  const settings = settingsOf(result);
  const first = cheapest(settings)!;
  const strict = cheapest(settings.filter(({ always }) => always));
  if (first.always) return `${first.name} is fastest, and every write is visible immediately`;
  const seen = `${percent(first.seen[0]!.share)} of reads see a write ${soonest(first)} with ${first.name}`;
  return strict === undefined ? seen : `${seen}, and all do with ${strict.name}`;
}

function spec(result: SweepResult): Spec {
  const settings = settingsOf(result);
  const rows = settings.filter(({ costs }) => costs.length > 0).toSorted((a, b) => total(a) - total(b) || 0);
  const drawn = rows.slice(0, ROWS_MAX);
  const level = levelName(quantileOf(result));
  const operations = [...new Set(drawn.flatMap(({ costs }) => costs.map(({ operation }) => operation)))];
  const columns = [
    {
      heading: `Seen ${soonest(settings[0]!)}`,
      cells: drawn.map(({ seen: [first] }) => ({ value: first!.share, text: percent(first!.share) })),
    },
    ...operations.slice(0, 3).map((name) => ({
      heading: `${level} ${name} latency`,
      cells: drawn.map(({ costs, point }) =>
        cellOf(
          costs.find(({ operation }) => operation === name),
          point.expectations,
        ),
      ),
    })),
  ];
  const notes = [
    barMarks(columns),
    notDrawn(settings.filter(({ always }) => !always).length - CURVES_MAX, 'more curve'),
    notDrawn(rows.length - ROWS_MAX, 'more setting'),
  ];
  const table =
    drawn.length === 0
      ? []
      : [
          barTable(
            drawn.map(({ name }) => name),
            columns,
            { total: WIDTH },
          ),
        ];
  const subtitle = [hasTheory(settings) && 'Dashed curves and diamonds show what theory predicts.'];
  return frame(
    result,
    { title: finding(result), subtitle, notes },
    stacked([seenPanel(curvesOf(settings)), ...table]),
  );
}

function seenPanel(drawn: readonly Curve[]): Spec {
  const shown = (share: number | null | undefined) => (share == null ? null : 100 * share);
  const rows = drawn.flatMap(({ name, setting }) =>
    setting.seen.map(({ after_ms, share, low, high, theory }) => ({
      series: name,
      x: after_ms,
      value: 100 * share,
      low: shown(low),
      high: shown(high),
      theory: shown(theory),
    })),
  );
  const xs = [...new Set(rows.map(({ x }) => x))].sort((a, b) => a - b);
  const xTitle = 'time since the write was acknowledged (ms)';
  const x = {
    field: 'x',
    type: 'quantitative',
    // The scale is linear near 0 and logarithmic beyond, because most writes are visible early but the tail is long.
    scale: {
      type: 'symlog',
      constant: xs.find((time) => time > 0) ?? 1,
      domain: [xs[0]!, xs.at(-1)!],
      nice: false,
    },
    axis: { title: xTitle, values: xs, format: ',.12~g', grid: false },
  };
  return curvePanel({
    rows,
    names: drawn.map(({ name }) => name),
    colors: drawn.map(({ color }) => color),
    // All curves end near 100 %, so labels at their ends could not be told apart.
    legend: null,
    hasLegend: true,
    width: WIDTH,
    height: 150,
    title: 'reads that see it (%)',
    log: false,
    x,
    xs,
    xTitle,
    xUnit: 'ms',
  });
}
