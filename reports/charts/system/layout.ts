/**
 * Lays out a directed graph in layers (Sugiyama, Tagawa and Toda, 1981), with a limit on the width of a layer.
 *
 * Layers of nodes alternate with layers of labels. An arrow crosses a layer in a straight lane of its own, and bends only
 * in the empty gaps between layers. Arrows, boxes and labels therefore cannot overlap.
 */
import { greatest, sumOf } from '../../../src/kernel/collect.js';
import { contentWidth, isForPhone } from '../width.js';
import { assignBands, FRAME_HEAD, FRAME_PADDING, rowsOf } from './bands.js';
import { folded } from './folding.js';
import type { Graph, Layout, Size } from './geometry.js';
import { breadthOf, layersOf } from './layers.js';
import { order, place } from './placement.js';
import { routed, shapeOf } from './routes.js';

/** The room under the title. The whole chart then fits A4 or Letter paper with margins. */
const PAGE_HEIGHT = 850;
/** Below this scale, the smallest labels have less than 10 pixels. */
export const SCALE_MIN = 10 / 11;

/** The factor by which a diagram must be scaled to just fit a page, or the width of a phone. */
export const scaleOnPage = ({ width, height }: Size): number =>
  Math.min(contentWidth() / width, isForPhone() ? Infinity : PAGE_HEIGHT / height);

/** The limits on the width of a layer that are tried in each direction, in pixels. */
const LIMITS = { down: [Infinity, 1250, 1020, 850, 680, 520, 360, 240], right: [Infinity, 800, 600, 420] };

interface Candidate {
  readonly layout: Layout;
  /** A factor of at least 1 that grows with crossings and detours. */
  readonly clutter: number;
}

/**
 * Tries both directions and several widths, and returns the layout that is the best compromise between size and clutter.
 *
 * @param aspect the width of the available area divided by its height; by default the area is a page of a document
 */
export function layoutOf(graph: Graph, aspect?: number): Layout {
  const hasFrames = graph.nodes.some(({ frame }) => frame !== undefined);
  const folds = (hasFrames ? [] : [1, 2]).flatMap((count) => {
    const fold = folded(graph, count);
    if (fold === undefined) return [];
    // A fold must save much space, because a straight chain is easier to read.
    return candidates(fold.graph, 'down').map(({ layout, clutter }) => ({
      layout: fold.unfold(layout),
      clutter: 1.12 * clutter,
    }));
  });
  const cost = ({ layout: { width, height }, clutter }: Candidate) => {
    // A small picture is not enlarged without limit, so being smaller still gains nothing.
    if (aspect !== undefined) return clutter * Math.max(width, height * aspect, Math.min(600, 1200 * aspect));
    const excess = Math.max(1, width / contentWidth());
    // A wide picture is scaled down on a page. That is accepted more readily for large systems.
    return (
      clutter *
      (height + 250) *
      excess *
      excess *
      (graph.nodes.length > 16 && !isForPhone() ? 1 : excess * excess)
    );
  };
  const all = [...candidates(graph, 'right'), ...candidates(graph, 'down'), ...folds];
  const legible = all.filter(({ layout }) => aspect === undefined && scaleOnPage(layout) >= SCALE_MIN);
  return greatest(legible.length > 0 ? legible : all, (each) => -cost(each))!.layout;
}

function candidates(graph: Graph, direction: Layout['direction']): readonly Candidate[] {
  const shape = shapeOf(graph, direction);
  const found: Candidate[] = [];
  let widest = Infinity;
  for (const limit of LIMITS[direction]) {
    if (limit > widest) continue;
    const { layers, chains } = layersOf(shape, limit);
    widest = Math.max(...layers.filter((_, i) => i % 2 === 0).map(breadthOf));
    assignBands(graph, layers, chains);
    const crossings = order(layers);
    place(rowsOf(layers, 2 * FRAME_PADDING + (direction === 'right' ? FRAME_HEAD : 0)), chains);
    const skipped = sumOf(chains, ({ length }) => Math.max(0, length / 2 - 1));
    const clutter = 1 + (0.6 * crossings + 0.5 * skipped) / (graph.edges.length + 4);
    found.push({ layout: routed(graph, direction, layers, chains), clutter });
  }
  return found;
}
