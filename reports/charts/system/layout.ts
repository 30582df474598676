/** Lays out the call graph of a system with dagre, and writes the labels of its nodes and edges. */
import { Graph, layout } from '@dagrejs/dagre';
import { edgeName } from '../../../src/analysis/format.js';
import { firstToFail, OF_CLIENTS } from '../../../src/analysis/results/first-to-fail.js';
import type { EdgeMetrics, NodeMetrics, System } from '../../../src/analysis/results/system.js';
import { number, percent, seconds, short } from '../text.js';
import { LABEL_SIZE, textWidth, WIDTH } from '../theme.js';
import { ms, percentileText } from './text.js';

export const LINE_HEIGHT = 16;
const NAME_MAX = 32;

/** A position in pixels, measured from the top left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** A node, or the label of an edge; `x` and `y` are its centre. */
export interface Box extends Point {
  /** The name of the group, or of the edge, such as `shop → payments`. */
  readonly name: string;
  readonly width: number;
  readonly height: number;
  readonly lines: readonly string[];
  /** `affected` means that the timeline mentions the node or edge. `first` means that it was the first to fail. */
  readonly state: 'normal' | 'affected' | 'first';
}

type Group = Pick<NodeMetrics, 'name' | 'count'>;

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly nodes: readonly Box[];
  readonly edges: readonly (Box & { readonly points: readonly Point[] })[];
}

/**
 * Lays out the graph from left to right if that fits the page or is the narrower layout, and otherwise from top to
 * bottom.
 */
export function layoutOf(system: System): Layout {
  const across = arranged(system, 'LR');
  if (across.width <= 1.4 * WIDTH) return across;
  const down = arranged(system, 'TB');
  return down.width < across.width ? down : across;
}

/** @param groups node groups to show even if they receive no calls */
export function arranged(
  { nodes, edges, timeline, paths }: Pick<System, 'nodes' | 'edges' | 'timeline' | 'paths'>,
  rankdir: 'LR' | 'TB',
  groups: readonly Group[] = [],
): Layout {
  const first = firstToFail(timeline);
  // A failure seen by clients is shown on their outgoing edge, not on the client box.
  const calls = first && OF_CLIENTS.includes(first.kind) && edges.find(({ from }) => from === first.at);
  const slowest = paths.find(({ among }) => among === 'slowest');
  const longest = slowest?.hops[0];
  const box = (name: string, texts: readonly (string | false)[]) => {
    const isFirst = first !== undefined && name === (calls ? edgeName(calls) : first.at);
    const faults = timeline.filter(({ kind, at }) => kind === 'fault' && ` ${at}`.includes(` ${name}/`));
    const fault = faults.find(({ incidental }) => !incidental) ?? faults[0];
    const lines = [
      ...texts,
      longest?.at === name && `${percent(longest.mean_ms / slowest!.mean_ms)} of tail latency`,
      fault !== undefined && `fault at ${seconds(fault.time_s, 2)}`,
      isFirst && `failed first, at ${seconds(first.time_s, 2)}`,
    ].filter((text) => text !== false);
    const isAffected =
      (fault !== undefined && !fault.incidental) ||
      timeline.some(({ at, kind, incidental }) => at === name && kind !== 'load' && !incidental);
    return {
      name,
      lines,
      state: isFirst ? 'first' : isAffected ? 'affected' : 'normal',
      width: Math.max(...lines.map((line, i) => textWidth(line, LABEL_SIZE) * (i === 0 ? 1.05 : 0.92))) + 16,
      height: lines.length * LINE_HEIGHT + 12,
    };
  };
  const graph = new Graph().setGraph({ rankdir, nodesep: 24, ranksep: 30, marginx: 4, marginy: 4 });
  const names = [
    ...new Set([...edges.flatMap(({ from, to }) => [from, to]), ...groups.map(({ name }) => name)]),
  ];
  // Use generated ids, because dagre stores nodes in plain objects, where a name such as `constructor` would collide.
  const id = (name: string) => `n${names.indexOf(name)}`;
  for (const name of names) {
    const node = nodes.find((each) => each.name === name);
    const idle = groups.find((each) => each.name === name);
    graph.setNode(
      id(name),
      box(name, node ? nodeLines(node) : idle ? [titleOf(idle)] : [short(name, NAME_MAX), 'clients']),
    );
  }
  for (const edge of edges)
    graph.setEdge(id(edge.from), id(edge.to), { ...box(edgeName(edge), edgeLines(edge)), labelpos: 'c' });
  layout(graph);
  const { width, height } = graph.graph();
  return {
    width,
    height,
    nodes: names.map((name) => graph.node(id(name))),
    edges: edges.map(({ from, to }) => graph.edge(id(from), id(to))),
  };
}

const titleOf = ({ name, count }: Group) =>
  `${short(name, NAME_MAX)}${count > 1 ? ` × ${number(count)}` : ''}`;

const nodeLines = ({ name, count, waiting_ms, working_ms, resources, abandoned }: NodeMetrics) => [
  titleOf({ name, count }),
  working_ms > 0 && `works ${ms(working_ms)}`,
  waiting_ms >= 0.001 && `waits ${ms(waiting_ms)}`,
  ...resources.map(
    (each) => each.size > 0 && `${short(each.name, NAME_MAX)} ${percent(each.utilisation)} busy`,
  ),
  ...resources.map(
    (each) =>
      each.queue >= 0.5 &&
      `queue ${number(each.queue / count)}${count > 1 ? ' each' : ''}, max ${number(each.queueMax)}`,
  ),
  abandoned >= 0.01 && `${percent(abandoned)} of work wasted`,
];

function edgeLines(edge: EdgeMetrics) {
  const { rate_per_s, oneWay_per_s, failed, degraded, retriesPerCall, hedgesPerCall, breakerOpen_s, pool } =
    edge;
  const passed = oneWay_per_s > 0 && `${number(oneWay_per_s)}/s one way`;
  if (rate_per_s === 0) return [passed || `${number(edge.attempts_per_s)} attempts/s`];
  return [
    `${number(rate_per_s)}/s`,
    passed,
    `p50 ${percentileText(edge.p50)}`,
    `p99 ${percentileText(edge.p99)}`,
    failed > 0 && `${percent(failed)} fail`,
    degraded > 0 && `${percent(degraded)} fall back`,
    retriesPerCall > 0 && `${number(retriesPerCall)} retries/call`,
    hedgesPerCall > 0 && `${number(hedgesPerCall)} hedges/call`,
    pool !== undefined && `pool ${percent(pool.utilisation)} busy`,
    breakerOpen_s !== null && `breaker open ${seconds(breakerOpen_s, 1)}`,
  ];
}
