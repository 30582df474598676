/**
 * Chooses the nodes to show in a space-time diagram if there are too many.
 *
 * The nodes involved in the failure or fault are chosen first, then the nodes that exchange the most messages with
 * them.
 */
import type { NodeId } from '../../model/message.js';
import type { Trace } from '../../sim/world/trace.js';

/** Maximum number of nodes in a diagram. */
const LIFELINES_MAX = 12;
/** Maximum number of directly involved nodes. The limit leaves room for the nodes that they communicate with. */
const FOCUS_MAX = 6;

/**
 * Returns the chosen nodes, sorted by number. `nodes` is the number of nodes that have a model; these have the lowest
 * numbers. `focus` lists the directly involved nodes.
 */
export function chooseLifelines(nodes: number, focus: readonly NodeId[], trace: Trace): readonly NodeId[] {
  const all = Array.from({ length: Math.min(nodes, LIFELINES_MAX) }, (_, id) => id);
  if (nodes <= LIFELINES_MAX) return all;
  const about = new Set(focus.filter((id) => id < nodes).slice(0, FOCUS_MAX));
  const exchanged = new Map<NodeId, number>();
  const count = (id: NodeId) => {
    if (id < nodes && !about.has(id)) exchanged.set(id, (exchanged.get(id) ?? 0) + 1);
  };
  for (const { from, to } of trace.messages) {
    if (about.has(from)) count(to);
    if (about.has(to)) count(from);
  }
  const partners = [...exchanged].sort((a, b) => b[1] - a[1] || a[0] - b[0]).map(([id]) => id);
  const chosen = [...new Set([...about, ...partners, ...all])].slice(0, LIFELINES_MAX);
  return chosen.sort((a, b) => a - b);
}
