/** A chart of what a few nodes did around the violation of an expectation, with one lane per node. */
import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { timeScale } from './axes.js';
import { timePanel } from './fault-bands.js';
import { byName, notDrawn, runFrame } from './frame.js';
import { laneBar, laneEncoding } from './lanes.js';
import { group } from './marks.js';
import { seconds, shortNames } from './text.js';
import { FAILING } from './theme.js';
import { widthBeside } from './width.js';

export interface Counterexample {
  /** The text of the violated expectation. */
  readonly expectation: string;
  readonly title: string;
  readonly subtitle: string;
  readonly span: Span;
  /** The period of the violation, which is shaded red. */
  readonly violation: Span;
  /** The nodes, most important first. */
  readonly lanes: readonly string[];
  readonly bars: readonly {
    readonly lane: string;
    readonly from_s: number;
    readonly to_s: number;
    /** A key of the chart's colours. */
    readonly kind: string;
    /** The text above the start of the bar. */
    readonly label: string;
  }[];
  /** The indices of the faults to draw. By default, all faults are drawn. */
  readonly faults?: readonly number[];
}

const LANES_MAX = 8;
const LANE_HEIGHT = 46;
/** The length of the shortest bar, in pixels. */
const BAR_MIN = 3;

/** Builds the chart. If there are several counterexamples, it draws the one for the report's main failure. */
export function counterexampleChart(
  examplesIn: (data: ReportData) => readonly Counterexample[] | undefined,
  colors: Readonly<Record<string, string>>,
): Pick<Chart, 'applies' | 'proves' | 'spec'> {
  const chosen = (data: ReportData) => {
    const all = examplesIn(data) ?? [];
    return all.find(({ expectation }) => expectation === data.detail.failure?.expectation) ?? all[0];
  };
  return {
    applies: (data) => chosen(data) !== undefined,
    proves: (data) => chosen(data)?.expectation,
    spec: (data) => spec(data, chosen(data)!, colors),
  };
}

function spec(all: ReportData, example: Counterexample, colors: Readonly<Record<string, string>>): Spec {
  const { title, subtitle, span, violation } = example;
  const faults = all.detail.faults.filter((_, i) => example.faults?.includes(i) ?? true);
  const data = { ...all, detail: { ...all.detail, faults } };
  const lanes = example.lanes.slice(0, LANES_MAX);
  const names = shortNames(lanes, 24);
  const width = widthBeside(names) - 24;
  const clipped = (from: number, to: number) => {
    const from_s = Math.max(from, span[0]);
    return {
      from_s,
      to_s: Math.min(Math.max(to, from_s + ((span[1] - span[0]) * BAR_MIN) / width), span[1]),
    };
  };
  const rows = example.bars
    .filter(({ lane, from_s, to_s }) => lanes.includes(lane) && to_s >= span[0] && from_s <= span[1])
    .map(({ lane, from_s, to_s, kind, label }) => ({
      lane: names[lanes.indexOf(lane)]!,
      kind,
      label,
      ...clipped(from_s, to_s),
      what: `${lane}: ${kind}, ${seconds(from_s)} to ${seconds(to_s)}`,
    }));
  const kinds = Object.keys(colors).filter((kind) => rows.some((row) => row.kind === kind));
  const color = byName(
    'kind',
    kinds,
    null,
    kinds.map((kind) => colors[kind]!),
  );
  const encoding = laneEncoding(span, names, null);
  const align = { expr: `datum.from_s > ${0.15 * span[0] + 0.85 * span[1]} ? 'right' : 'left'` };
  const layers = [
    ...group([clipped(...violation)], { x: timeScale(span, 'from_s'), x2: { field: 'to_s' } }, [
      { mark: { type: 'rect', color: FAILING, fillOpacity: 0.16, stroke: FAILING } },
    ]),
    ...group(rows, { ...encoding, color }, [{ mark: laneBar(12) }]),
    ...group(
      rows.filter(({ label }) => label !== ''),
      { x: encoding.x!, y: encoding.y!, text: { field: 'label' } },
      [{ mark: { type: 'text', align, dx: 2, dy: -14 } }],
    ),
  ];
  const notes = [notDrawn(example.lanes.length - lanes.length, 'more node')];
  return runFrame(
    data,
    { title, subtitle: [subtitle], notes, span, oneRun: true },
    timePanel(data, span, LANE_HEIGHT * lanes.length, true, layers, { width, oneRun: true }),
  );
}
