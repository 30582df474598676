/**
 * Chooses the nodes to show in a space-time diagram if there are too many.
 *
 * The nodes involved in the failure or fault are chosen first, then the nodes that exchange the most messages with
 * them.
 */
import type { NodeId } from '../../../model/message.js';
import type { Trace } from '../../../sim/world/trace.js';

/** Maximum number of nodes in a diagram. */
const LIFELINES_MAX = 12;
/** Maximum number of directly involved nodes. The limit leaves room for the nodes that they communicate with. */
const FOCUS_MAX = 6;

/**
 * Returns the chosen nodes, sorted by number. `nodes` lists the nodes that can be shown, and
 * `focus` lists the directly involved nodes.
 */
export function chooseLifelines(
  nodes: readonly NodeId[],
  focus: readonly NodeId[],
  trace: Trace,
): readonly NodeId[] {
  const all = nodes.slice(0, LIFELINES_MAX);
  if (nodes.length <= LIFELINES_MAX) return all;
  const known = new Set(nodes);
  const about = new Set(focus.filter((id) => known.has(id)).slice(0, FOCUS_MAX));
  const exchanged = new Map<NodeId, number>();
  const count = (id: NodeId) => {
    if (known.has(id) && !about.has(id)) exchanged.set(id, (exchanged.get(id) ?? 0) + 1);
  };
  for (const { from, to } of trace.messages) {
    if (about.has(from)) count(to);
    if (about.has(to)) count(from);
  }
  const partners = [...exchanged].sort((a, b) => b[1] - a[1] || a[0] - b[0]).map(([id]) => id);
  const chosen = [...new Set([...about, ...partners, ...all])].slice(0, LIFELINES_MAX);
  return chosen.sort((a, b) => a - b);
}
