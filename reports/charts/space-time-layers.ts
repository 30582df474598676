/** Builds the Vega-Lite layers of the space-time diagram: faults, node lifelines, message arrows and event labels. */

import type { Spec } from '../../src/analysis/results/chart.js';
import type { ReportData } from '../../src/analysis/results/result.js';
import { timeAxis } from './axes.js';
import { colorIn } from './cells.js';
import { faultBands } from './fault-bands.js';
import { byName } from './frame.js';
import { group } from './marks.js';
import type { Arrow, Grid } from './space-time-arrows.js';
import { type MessageLabel, type PlacedMark, placeMarks, placeMessageLabels } from './space-time-labels.js';
import { shortNames } from './text.js';
import { FAILING, INK, SERIES } from './theme.js';

const LOST = 'never arrived';
const CROSS = 'M-.7,-.7L.7,.7M.7,-.7L-.7,.7';

type Window = NonNullable<ReportData['detail']['window']>;

/** The whole diagram, with faults in the background and marks in front. */
export function diagram(
  data: ReportData,
  window: Window,
  drawn: readonly Arrow[],
  kinds: readonly string[],
  grid: Grid,
  /** Whether there is space for the contents of messages. */
  showsContents: boolean,
): Spec {
  const marks = placeMarks(window.marks, grid);
  const layer: Spec[] = [
    ...faultBands(data.detail.faults, grid.span, true, { width: grid.width, oneRun: true }),
    ...hitLanes(data, grid),
    ...lifelines(grid),
    ...messageLayers(drawn, kinds, grid),
    ...(showsContents ? messageLabelLayers(placeMessageLabels(drawn, marks, grid), kinds, grid) : []),
    ...markLayers(marks, grid),
  ];
  return { width: grid.width, height: grid.nodes.length * grid.laneHeight, layer };
}

/** Builds the y encoding. It is numeric, so that arrows can end between lanes, but its labels are the node names. */
function lane(grid: Grid, field: string): Spec {
  const names = shortNames(grid.nodes, 22);
  return {
    field,
    type: 'quantitative',
    scale: { domain: [-0.5, grid.nodes.length - 0.5], reverse: true, nice: false, zero: false },
    axis: {
      title: null,
      labelPadding: 6,
      values: names.map((_, i) => i),
      labelExpr: `${JSON.stringify(names)}[datum.value]`,
      grid: false,
      ticks: false,
      domain: false,
    },
  };
}

/** A line from one time and lane to another. */
const stroke = (grid: Grid): Spec => ({
  x: timeAxis(grid.span, 'from_s'),
  x2: { field: 'to_s' },
  y: lane(grid, 'from'),
  y2: { field: 'to' },
});

const point = (grid: Grid, time = 'time_s', at = 'at'): Spec => ({
  x: timeAxis(grid.span, time),
  y: lane(grid, at),
});

function lifelines(grid: Grid): Spec[] {
  const [from_s, to_s] = grid.span;
  const { y2: _, ...encoding } = stroke(grid);
  const values = grid.nodes.map((_node, from) => ({ from, from_s, to_s }));
  return group(values, encoding, [{ mark: { type: 'rule', color: INK.text, strokeWidth: 1.5 } }]);
}

/** Shades the lanes of nodes while a fault affected them. */
function hitLanes({ detail: { faults } }: ReportData, grid: Grid): Spec[] {
  const [low, high] = grid.span;
  const values = faults
    .filter((fault) => fault.to_s >= low && fault.from_s <= high)
    .flatMap(({ from_s, to_s, nodes }) =>
      nodes
        .map((node) => grid.nodes.indexOf(node))
        .filter((at) => at >= 0)
        .map((at) => ({
          from_s: Math.max(from_s, low),
          to_s: Math.min(to_s, high),
          from: at - 0.46,
          to: at + 0.46,
        })),
    );
  return group(values, stroke(grid), [
    { mark: { type: 'rect', color: INK.band, opacity: 0.1, stroke: null } },
  ]);
}

function messageLayers(drawn: readonly Arrow[], kinds: readonly string[], grid: Grid): Spec[] {
  const arrows = drawn.map(({ barbs, ...arrow }) => ({
    barbs,
    arrow: { ...arrow, kind: kinds.includes(arrow.kind) ? arrow.kind : 'other' },
  }));
  const shafts = arrows.map(({ arrow }) => arrow);
  const heads = arrows.flatMap(({ arrow: { kind }, barbs }) => barbs.map((barb) => ({ ...barb, kind })));
  const lost = shafts.filter((arrow) => arrow.lost);
  const byKind = byName('kind', kinds, null);
  const legend = byKind.legend === null ? null : { ...(byKind.legend as Spec), symbolType: 'stroke' };
  const encoding = { ...stroke(grid), color: { ...byKind, legend } };
  const mark = { type: 'rule', strokeWidth: 1.4, opacity: 0.9 };
  const described = { ...encoding, description: { field: 'what' } };
  const shape = {
    field: 'fate',
    type: 'nominal',
    scale: { domain: [LOST], range: [CROSS] },
    legend: { title: null, symbolStrokeColor: FAILING },
  };
  return [
    ...group(
      shafts.filter((arrow) => !arrow.lost),
      described,
      [{ mark: { ...mark, aria: true } }],
    ),
    ...group(lost, described, [{ mark: { ...mark, aria: true, strokeDash: [4, 3] } }]),
    ...group(heads, encoding, [{ mark }]),
    ...group(
      lost.map(({ to_s, to }) => ({ to_s, to, fate: LOST })),
      { ...point(grid, 'to_s', 'to'), shape },
      [{ mark: { type: 'point', size: 60, strokeWidth: 2, filled: false, stroke: FAILING } }],
    ),
  ];
}

/** Contents of messages, in the colours of their arrows. */
function messageLabelLayers(labels: readonly MessageLabel[], kinds: readonly string[], grid: Grid): Spec[] {
  const colorOf = (kind: string) => SERIES[kinds.indexOf(kinds.includes(kind) ? kind : 'other')]!;
  const values = labels.map(({ kind, ...each }) => ({ ...each, color: colorOf(kind) }));
  const mark = { type: 'text', align: 'left', dx: 4 };
  return group(values, { ...point(grid), text: { field: 'text' } }, [
    { mark: { ...mark, style: 'halo' } },
    { mark: { ...mark, color: colorIn('color') } },
  ]);
}

function markLayers(marks: readonly PlacedMark[], grid: Grid): Spec[] {
  const places = [...new Set(marks.map(({ align, dy }) => `${align} ${dy}`))];
  return [
    ...group(marks, point(grid), [{ mark: { type: 'point', size: 50, color: INK.text } }]),
    ...places.flatMap((place) => {
      const own = marks.filter(({ align, dy }) => `${align} ${dy}` === place);
      const { align, dy } = own[0]!;
      const dx = align === 'left' ? -3 : 3;
      const mark = { type: 'text', align, dy, dx, baseline: 'bottom', fontWeight: 'bold' };
      return group(
        own.filter(({ text }) => text !== ''),
        { ...point(grid), text: { field: 'text' } },
        [{ mark: { ...mark, style: 'halo' } }, { mark }],
      );
    }),
  ];
}
