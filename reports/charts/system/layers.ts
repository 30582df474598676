/** Assigns the nodes of a graph to layers, and gives each arrow a lane in every layer that it crosses. */
import { greatest, sumOf } from '../../../src/kernel/collect.js';
import { ranked } from './ranks.js';

/**
 * The space that an item needs on each side of its position in a layer, and its length in the direction of the arrows.
 */
interface Extent {
  readonly before: number;
  readonly after: number;
  readonly depth: number;
}

export interface Shape {
  readonly nodes: readonly Extent[];
  readonly edges: readonly { readonly from: number; readonly to: number; readonly label: Extent }[];
}

/** A place in a layer. It holds a node, or the lane of an arrow with or without its label. */
export interface Slot extends Extent {
  readonly node: number | undefined;
  readonly layer: number;
  readonly up: Link[];
  readonly down: Link[];
  /** The position within the layer. */
  at: number;
  /** The slots of a layer are sorted by their bands, if they have any. */
  band?: number | undefined;
}

/** The part of an arrow between two adjacent layers. */
export interface Link {
  readonly upper: Slot;
  readonly lower: Slot;
}

/** The distance between the slots of a layer. */
export const APART = 16;
const LANE: Extent = { before: 0, after: 0, depth: 0 };

/** The minimum width of a layer. */
export const breadthOf = (layer: readonly Extent[]): number =>
  sumOf(layer, ({ before, after }) => before + after + APART) - APART;

/**
 * Nodes of rank `r` are in layer `2r`, and labels are in the odd layers. `chains` has the links of each edge.
 *
 * @param limit the width above which nodes move to a later layer
 */
export function layersOf(shape: Shape, limit: number) {
  const sequence = sorted(shape);
  const arcs = shape.edges.map(({ from, to }) =>
    sequence.indexOf(from) < sequence.indexOf(to) ? { from, to } : { from: to, to: from },
  );
  const ranks = ranked(
    shape.nodes.map((node) => breadthOf([node]) + APART),
    arcs.filter(({ from, to }) => from !== to),
    APART,
    limit + APART,
  );
  const layers = Array.from({ length: 2 * Math.max(0, ...ranks) + 1 }, (): Slot[] => []);
  const add = ({ before, after, depth }: Extent, layer: number, node?: number) => {
    const slot: Slot = { before, after, depth, node, layer, up: [], down: [], at: 0 };
    layers[layer]!.push(slot);
    return slot;
  };
  const ofNode = shape.nodes.map((extent, i) => add(extent, 2 * ranks[i]!, i));
  const chains = arcs.map((): Link[] => []);
  const span = (i: number) => ranks[arcs[i]!.to]! - ranks[arcs[i]!.from]!;
  // Short arrows come first, because a long arrow can put its label in the least crowded layer.
  for (const i of [...arcs.keys()].filter((each) => span(each) > 0).sort((a, b) => span(a) - span(b))) {
    const top = ofNode[arcs[i]!.from]!;
    const bottom = ofNode[arcs[i]!.to]!;
    const choices = Array.from({ length: span(i) }, (_, n) => bottom.layer - 1 - 2 * n);
    const labelled = greatest(
      choices,
      (layer) => -Math.max(breadthOf(layers[layer]!), limit < 500 ? 0 : 500),
    );
    for (let upper = top; upper !== bottom;) {
      const layer = upper.layer + 1;
      const lower =
        layer === bottom.layer ? bottom : add(layer === labelled ? shape.edges[i]!.label : LANE, layer);
      const link = { upper, lower };
      for (const links of [upper.down, lower.up, chains[i]!]) links.push(link);
      upper = lower;
    }
  }
  return { layers, chains };
}

/** Sorts the nodes so that callers come before callees. Only an edge that closes a cycle points backwards. */
function sorted({ nodes, edges }: Shape): readonly number[] {
  const seen = new Set<number>();
  const finished: number[] = [];
  const visit = (node: number) => {
    if (seen.has(node)) return;
    seen.add(node);
    for (const { from, to } of edges.toReversed()) if (from === node) visit(to);
    finished.push(node);
  };
  for (const node of nodes.keys()) visit(node);
  return finished.reverse();
}
