/** Draws the margin of a design: the smallest trigger that leads to a collapse, against the load. */

import { roughTime } from '../../src/analysis/format.js';
import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { LimitResult } from '../../src/analysis/results/limit.js';
import { highest, logTicks } from './axes.js';
import { frame } from './frame.js';
import { group } from './marks.js';
import { atPixels, outlinedTextsAt, pixelOn, textsAt } from './pixels.js';
import { loadText } from './search-text.js';
import { marginText, shedText, triggerName } from './stability-text.js';
import { INK, OKABE_ITO, SERIES } from './theme.js';
import { plotWidth } from './width.js';

const HEIGHT = 260;
/** The room above the curves, for the names of the regions. */
const HEADER = 24;

export const margin: Chart<LimitResult> = {
  name: 'margin',
  title: 'Margin',
  question: 'At which loads can a short trigger cause a collapse, and how long must it last?',
  howToRead: () =>
    'Each curve is the shortest trigger of one kind after which the system stays down. In the stable region, a collapse ends by itself or no tested trigger causes one. In the vulnerable region, the SLO holds until a trigger occurs. In the overloaded region, the SLO is not shown to hold. An emptied cache has no duration, and is drawn at the lower edge.',
  needs: 'foretell limit with --margin',
  applies: ({ stability }) => (stability?.margin?.length ?? 0) > 0,
  finding: (result) => marginText(result)!,
  spec,
};

function spec(result: LimitResult): Spec {
  const { margin: thresholds = [], load: tested } = result.stability!;
  const { stated, held, unit } = result.load!;
  const sizes = thresholds
    .map(({ size_s, survived_s }) => size_s || survived_s || 0)
    .filter((size) => size > 0);
  const ticks = logTicks(Math.min(1, ...sizes) / 1.5, 2.5 * Math.max(1, highest(sizes)));
  const x = {
    field: 'load',
    type: 'quantitative',
    scale: { domain: [0, 1.2 * Math.max(tested, Math.min(stated, 2 * tested))], nice: false },
    axis: { title: unit === 'count' ? 'clients' : 'load (per s)', tickCount: 8, grid: false },
  };
  const y = {
    field: 'size_s',
    type: 'quantitative',
    scale: { type: 'log', domain: [ticks[0]!, ticks.at(-1)!], nice: false },
    axis: { title: 'duration of the trigger (s), log scale', values: ticks, format: ',~g' },
  };
  const rows = thresholds.flatMap((each) =>
    each.size_s === null
      ? []
      : { load: each.load, size_s: each.size_s || ticks[0]!, series: triggerName(each) },
  );
  const names = [...new Set(rows.map(({ series }) => series))];
  const legend = { title: null, orient: 'bottom', columns: 3, labelLimit: 190 };
  const scale = { domain: names };
  const color = { field: 'series', type: 'nominal', scale: { ...scale, range: [...SERIES] }, legend };
  const shape = { field: 'series', type: 'nominal', scale, legend };
  const pixelOf = (load: number) => Math.min(plotWidth(), pixelOn(x, load, plotWidth()));
  const own = pixelOf(stated);
  const layer = [
    ...regions(result, pixelOf, tested === held),
    // The axes are needed even if no trigger leads to a collapse.
    ...group([{ load: 0, size_s: ticks[0]! }], { x, y }, [{ mark: { type: 'point', opacity: 0 } }]),
    ...group(rows, { x, y, color }, [
      { mark: { type: 'line' } },
      { mark: { type: 'point', filled: true, size: 50, opacity: 1 }, encoding: { shape } },
    ]),
    ...atPixels([{ x: own, y: HEADER, y2: HEIGHT }], { type: 'rule', color: INK.text, strokeDash: [4, 3] }),
    ...outlinedTextsAt(
      [{ text: `file: ${loadText(result, stated)}`, x: own + (own < 100 ? 5 : -5), y: HEIGHT - 22 }],
      {
        align: own < 100 ? 'left' : 'right',
      },
    ),
  ];
  const survived = thresholds.filter(
    (each) => each.load === tested && each.size_s === null && each.survived_s !== null,
  );
  const notes = survived.map(
    (each) =>
      `${triggerName(each)}: no collapse${each.survived_s ? ` up to ${roughTime(each.survived_s)}` : ''}.`,
  );
  const shed = shedText(result);
  return frame(
    result,
    { title: marginText(result)!, subtitle: [shed !== undefined && `${shed}.`], notes },
    { width: plotWidth(), height: HEIGHT, layer },
  );
}

/** The vulnerable region begins above the load that ends a collapse, or else at the lowest load that had one. */
function regions({ stability }: LimitResult, pixelOf: (load: number) => number, isLimit: boolean): Spec[] {
  const { margin: thresholds = [], load, shed } = stability!;
  const lowest = Math.min(load, ...thresholds.flatMap((each) => (each.size_s === null ? [] : each.load)));
  const from = pixelOf(Math.min(lowest, shed ? (shed.load ?? 0) : load));
  const to = pixelOf(load);
  const all = [
    { text: 'stable', x: 0, x2: from, color: OKABE_ITO.green },
    { text: 'vulnerable', x: from, x2: to, color: OKABE_ITO.orange },
    {
      text: isLimit ? 'overloaded' : 'not tested',
      x: to,
      x2: plotWidth(),
      color: isLimit ? OKABE_ITO.vermillion : INK.line,
    },
  ].filter(({ x, x2 }) => x2 > x);
  return [
    ...atPixels(
      all.map(({ x, x2, color }) => ({ x, x2, y: 0, y2: HEIGHT, color })),
      { type: 'rect', opacity: 0.14 },
    ),
    ...textsAt(
      all.flatMap(({ text, x, x2 }) =>
        x2 - x < 6 * text.length ? [] : { text, x: (x + x2) / 2, y: HEADER / 2 },
      ),
      { align: 'center', fontWeight: 'bold' },
    ),
  ];
}
