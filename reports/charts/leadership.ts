/**
 * Charts the values that nodes track over time. Names, such as roles, are drawn as coloured lanes. Numbers that rarely
 * change, such as terms, are drawn as labelled lanes. Other numbers are drawn as step lines.
 */

import type { Chart, Span, Spec } from '../../src/analysis/results/chart.js';
import type { ReportData, RunDetail } from '../../src/analysis/results/result.js';
import { IN_CHARGE } from '../../src/analysis/results/roles.js';
import { timeAxis } from './axes.js';
import { timePanel } from './fault-bands.js';
import { byName, runFrame } from './frame.js';
import { type LaneRow, laneBar, laneEncoding } from './lanes.js';
import { group } from './marks.js';
import { atMost, capital, counted, number, seconds, shortNames } from './text.js';
import { INK, LABEL_SIZE, OKABE_ITO, SERIES, textWidth } from './theme.js';
import { plotWidth, widthBeside } from './width.js';

type Point = RunDetail['series'][number];

const NODES_MAX = 24;
const SERIES_MAX = 3;
/** If not all nodes can be drawn, each fault gives priority to at most this many of the nodes that it affected. */
const HIT_MAX = 6;
/** With more changes per node than this, numbers are drawn as lines. */
const CHANGES_WRITTEN_MAX = 14;
const NAMES_MAX = 9;
/** If a series has more points than this, it is thinned to one point per node and pixel. */
const POINTS_MAX = 3000;
const LINES_HEIGHT = 130;

const DOWN = '#333333';

/** Known roles have the same colours in every report. */
const COLORS: ReadonlyMap<string, string> = new Map([
  ...IN_CHARGE.map((name) => [name, OKABE_ITO.blue] as const),
  ...['follower', 'backup', 'replica'].map((name) => [name, '#DDE3E8'] as const),
  ['learner', OKABE_ITO.sky],
  ['pre-candidate', OKABE_ITO.yellow],
  ['candidate', OKABE_ITO.orange],
  ['down', DOWN],
  ['crashed', DOWN],
  ['paused', OKABE_ITO.purple],
]);
/** Values that mean that a node is down. */
const ABSENT: readonly string[] = ['down', 'crashed', 'paused'];

export const leadership: Chart = {
  name: 'leadership',
  title: 'Node states',
  question: 'Which state was each node in, and when?',
  howToRead: (data) =>
    leaderTexts(data.detail.series).length > 0
      ? 'One lane per node. The colour is the node’s own view of its role; numbers are tracked values, such as the term. If two nodes are leader at the same time, one has not yet detected the other. Black means that the node was down.'
      : 'Each lane shows the state of one node over time. Black means that the node was down.',
  needs: 'node states that a model tracks over time',
  applies: (data) => changing(data).length > 0,
  spec,
};

/** The points of the series in which the value of some node changes. */
function changing({ detail }: ReportData): Point[] {
  const rows = detail.series.filter((row) => row.to_s > row.from_s);
  const byNode = Map.groupBy(rows, ({ series, node }) => JSON.stringify([series, node]));
  const changed = [...byNode.values()].filter((own) => own.some(({ value }) => value !== own[0]!.value));
  const names = new Set(changed.map((own) => own[0]!.series));
  return rows.filter(({ series }) => names.has(series));
}

function spec(data: ReportData): Spec {
  const rows = changing(data);
  const nodes = [...new Set(rows.map((row) => row.node))];
  // If there are too many nodes, prefer those that were leader or were hit by a fault.
  const drawn = atMost(nodes, NODES_MAX, [
    ...rows.filter((row) => IN_CHARGE.includes(String(row.value))).map((row) => row.node),
    ...data.detail.faults.flatMap((fault) => fault.nodes.slice(0, HIT_MAX)),
  ]);
  const total = Math.max(nodes.length, data.detail.nodesTracked);
  const labels = shortNames(drawn, 24);
  const label = new Map(drawn.map((node, i) => [node, labels[i]!]));
  const names = [...new Set(rows.map((row) => row.series))];
  const span: Span = [0, rows.reduce((max, row) => Math.max(max, row.to_s), data.detail.duration_s)];
  const width = widthBeside(labels) - 24;
  const panels = names.slice(0, SERIES_MAX).map((name, i, all) => {
    const own = rows
      .filter((row) => row.series === name && label.has(row.node))
      .map((row) => ({ ...row, node: label.get(row.node)! }));
    const { height, layers } = layersOf(own, name, labels, { span, width, isLast: i === all.length - 1 });
    return timePanel(data, span, height, i === 0, layers, { width, oneRun: true });
  });
  const lines = panels.some(({ height }) => height === LINES_HEIGHT) && drawn.length > SERIES.length;
  return runFrame(
    data,
    {
      title: finding(rows, names[0]!, data.detail),
      subtitle: [
        ...leaderTexts(rows),
        total > drawn.length && `${drawn.length} of ${number(total)} nodes are drawn.`,
        names.length > SERIES_MAX && `${SERIES_MAX} of ${names.length} series are drawn.`,
        lines && `Lines are drawn only for the first ${SERIES.length} nodes.`,
        // If the chart shows roles, their legend already explains the colour black.
        leaderTexts(rows).length === 0 &&
          rows.some(({ value }) => ABSENT.includes(String(value))) &&
          'Black: the node was down.',
      ],
      span,
      oneRun: true,
    },
    { vconcat: panels, spacing: 12, resolve: { scale: { color: 'independent' } } },
  );
}

/** States how leadership changed. If no node is ever leader, it states how often the first series changed. */
function finding(rows: readonly Point[], name: string, detail: RunDetail): string {
  const taken = takeovers(rows);
  const changes = taken.filter(({ node }, i) => i > 0 && node !== taken[i - 1]!.node);
  const groups = new Set(taken.map(({ node }) => node.split('/')[0]));
  if (groups.size === 1) {
    const { node, value, from_s } = taken[0]!;
    const [next] = changes;
    if (next === undefined) return `${node} is the only ${value}, from ${seconds(from_s, 2)} on`;
    if (changes.length === 1)
      return `${next.node} takes over from ${node} as ${value} at ${seconds(next.from_s, 2)}`;
    return `The ${value} changes ${changes.length === 2 ? 'twice' : counted(changes.length, 'time')}, first at ${seconds(next.from_s, 2)}`;
  }
  const ofGroups = [...Map.groupBy(taken, ({ node }) => node.split('/')[0])].flatMap(([of, own]) => {
    const { length } = own.filter(({ node }, i) => i > 0 && node !== own[i - 1]!.node);
    return length === 0
      ? []
      : `the ${own[0]!.value} of ${of} changes ${['once', 'twice'][length - 1] ?? counted(length, 'time')}`;
  });
  if (ofGroups.length > 0 && ofGroups.length <= 2) return capital(ofGroups.join(', and '));
  const byNode = Map.groupBy(
    rows.filter(({ series }) => series === name),
    ({ node }) => node,
  );
  const changed = [...byNode.values()].flatMap((own) =>
    own.filter(({ value }, i) => i > 0 && value !== own[i - 1]!.value),
  );
  const { count, first } = detail.changes?.find((each) => each.first.series === name) ?? {
    count: changed.length,
    first: changed.reduce((a, b) => (b.from_s < a.from_s ? b : a)),
  };
  return `${capital(name)} changes ${counted(count, 'time')}, first on ${first.node} at ${seconds(first.from_s, 2)}`;
}

const takeovers = (rows: readonly Point[]): Point[] =>
  rows.filter((row) => IN_CHARGE.includes(String(row.value))).sort((a, b) => a.from_s - b.from_s);

interface Place {
  readonly span: Span;
  readonly width: number;
  /** Whether the panel is at the bottom, and so has the title of the time axis. */
  readonly isLast: boolean;
}

/** Chooses coloured lanes, labelled lanes or lines for a series. */
function layersOf(
  rows: readonly Point[],
  name: string,
  nodes: readonly string[],
  place: Place,
): { readonly height: number; readonly layers: readonly Spec[] } {
  const { span, isLast } = place;
  const words = [...new Set(rows.flatMap(({ value }) => (typeof value === 'string' ? [value] : [])))];
  const numeric = rows.some(({ value }) => typeof value === 'number');
  // A numeric series has text values such as `down` while its node is down. These do not make it categorical.
  const categories = numeric ? words.filter((word) => !ABSENT.includes(word)) : words;
  const seen = visible(rows, span);
  const perNode = rows.length / Math.max(1, new Set(rows.map((row) => row.node)).size);
  if (categories.length === 0 && perNode > CHANGES_WRITTEN_MAX)
    return { height: LINES_HEIGHT, layers: stepLines(seen, name, nodes, place) };
  const encoding = laneEncoding(span, nodes, name, isLast);
  return {
    height: Math.max(60, nodes.length * 21),
    layers:
      categories.length > 0 ? categoryLanes(seen, categories, encoding) : numberLanes(seen, encoding, place),
  };
}

/** Returns all points if they fit. Otherwise keeps, for each node and pixel, the value that lasted longest. */
function visible(rows: readonly Point[], [from, to]: Span): Point[] {
  if (rows.length <= POINTS_MAX) return [...rows];
  const perSecond = plotWidth() / (to - from);
  const byPixel = new Map<string, Point>();
  for (const row of rows) {
    const pixel = `${row.node} ${Math.floor((row.from_s - from) * perSecond)}`;
    const other = byPixel.get(pixel);
    if (other === undefined || row.to_s - row.from_s > other.to_s - other.from_s) byPixel.set(pixel, row);
  }
  return [...byPixel.values()];
}

const laneRow = ({ node, series, value, from_s, to_s }: Point): LaneRow => ({
  lane: node,
  value: String(value),
  from_s,
  to_s,
  what: `${node}: ${series} ${value}, ${seconds(from_s)} to ${seconds(to_s)}`,
});

function categoryLanes(rows: readonly Point[], categories: readonly string[], encoding: Spec): Spec[] {
  const named = categories.slice(0, NAMES_MAX);
  const domain = named.length < categories.length ? [...named, 'other'] : named;
  const values = rows.map((row) => ({
    ...laneRow(row),
    value: named.includes(String(row.value)) ? String(row.value) : 'other',
  }));
  const color = byName('value', domain, null, categoryColors(domain));
  return group(values, { ...encoding, color }, [{ mark: laneBar(16) }]);
}

/** Returns a colour for each name. Names without a fixed colour get the remaining colours in order. */
export function categoryColors(names: readonly string[]): string[] {
  const taken = names.map((name) => COLORS.get(name));
  const free = [...SERIES, '#8a8a8a', '#c4c4c4', OKABE_ITO.yellow].filter((color) => !taken.includes(color));
  let next = 0;
  return names.map((name) => COLORS.get(name) ?? free[next++ % Math.max(1, free.length)] ?? INK.line);
}

function numberLanes(rows: readonly Point[], encoding: Spec, { span, width }: Place): Spec[] {
  const perSecond = width / (span[1] - span[0]);
  const [present, absent] = ['number', 'string'].map((type) =>
    rows.filter(({ value }) => typeof value === type).map(laneRow),
  );
  const fits = present!.filter(
    ({ value, from_s, to_s }) => textWidth(String(value), LABEL_SIZE) + 6 < (to_s - from_s) * perSecond,
  );
  const { x, y } = encoding as { x: Spec; y: Spec };
  return [
    ...group(present!, encoding, [
      { mark: laneBar(16, { color: '#EEF1F3', stroke: INK.line, strokeWidth: 1 }) },
    ]),
    ...group(absent!, encoding, [{ mark: laneBar(16, { color: DOWN }) }]),
    ...group(fits, { x, y, text: { field: 'value' } }, [{ mark: { type: 'text', align: 'left', dx: 4 } }]),
  ];
}

/** Draws a step line for each node. */
function stepLines(
  rows: readonly Point[],
  name: string,
  nodes: readonly string[],
  { span, isLast }: Place,
): Spec[] {
  const shown = nodes.slice(0, SERIES.length);
  const points = shown.flatMap((node) => {
    const own = rows.filter((row) => row.node === node);
    // `null` interrupts the line.
    const value = (row: Point) => (typeof row.value === 'number' ? row.value : null);
    const ends = own.slice(-1).map((row) => ({ node, from_s: row.to_s, value: value(row) }));
    return [...own.map((row) => ({ node, from_s: row.from_s, value: value(row) })), ...ends];
  });
  const encoding = {
    x: timeAxis(span, 'from_s', isLast ? undefined : null),
    y: { field: 'value', type: 'quantitative', axis: { title: name, tickCount: 5 } },
    color: byName('node', shown, null),
  };
  return group(points, encoding, [{ mark: { type: 'line', interpolate: 'step-after' } }]);
}

/** Lists which node became leader at what time. Returns an empty list if no series contains a leader role. */
function leaderTexts(rows: readonly Point[]): string[] {
  const taken = takeovers(rows);
  if (taken.length === 0) return [];
  const parts = taken.slice(0, 4).map((row) => `${row.node} from ${seconds(row.from_s, 2)}`);
  const more = taken.length > parts.length ? `, and ${taken.length - parts.length} more` : '';
  return [`Leaders: ${parts.join(', ')}${more}.`];
}
