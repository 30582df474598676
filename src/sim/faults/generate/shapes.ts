/**
 * Generates the shape of a `partition` or `hold` fault, which determines the nodes that cannot reach each other.
 *
 * Clients can reach every node unless the shape names them. Some generated shapes include clients, so that responses
 * are lost and requests are retried.
 */
import { type Choose, chance, oneOf, weighted } from '../../../kernel/choose.js';
import type { Partition } from '../../../language/selectors/partition.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { Cluster, Target } from './cluster.js';
import { generateAnchor, generateNodes, groupOf } from './nodes.js';

/** Whether a partition is possible, which takes two nodes, or a node and a client. */
export const canCut = ({ groups, clients }: Cluster): boolean =>
  groups.some(({ count }) => count > 1) || groups.length + clients > 1;

/** Generates a partition. If `given` is set, those nodes form one side of it. */
export function generateShape(
  choose: Choose,
  cluster: Cluster,
  group: Target,
  given: Selector | undefined,
): Partition {
  const neighbours = cluster.groups.length > 1 || group.count > 1;
  const alone = neighbours ? 1 : 0;
  // A partition between nodes that never exchange messages has no effect.
  const internal = group.talksTo.includes(group.name) ? alone : 0;
  const kind = weighted(choose, [
    [0.35 * alone, 'isolate'],
    [0.2, 'split'],
    [0.2, 'one-way'],
    [0.12 * internal, 'halves'],
    [0.08, 'ring'],
    [0.08, 'bridge'],
  ] as const);
  if (kind === 'isolate') return { kind, of: given ?? drawCutOff(choose, cluster, group) };
  if (kind === 'halves' && given === undefined)
    return { kind, of: generateParticipants(choose, cluster, group, 2) };
  // A ring needs four nodes and a bridge three to have an effect.
  if (kind === 'ring' && given === undefined && sizeOfAll(cluster) > 3)
    return { kind, of: generateParticipants(choose, cluster, group, 4) };
  if (kind === 'bridge' && given === undefined && sizeOfAll(cluster) > 2)
    return { kind, of: generateParticipants(choose, cluster, group, 3) };
  const [left, right] = drawSides(choose, cluster, group, given);
  if (kind === 'split') return { kind, left, right };
  const [from, to] = chance(choose, 0.5) ? [left, right] : [right, left];
  return { kind: 'one-way', from, to };
}

/** Generates the nodes to isolate, sometimes together with one of their client groups. */
function drawCutOff(choose: Choose, { groups }: Cluster, group: Target): Selector {
  const { clients } = group;
  const nodes = generateNodes(choose, group, groups.length > 1 ? 0.1 : 0);
  const clientsToo = clients.length > 0 && nodes.kind !== 'union' && chance(choose, 0.15);
  return clientsToo ? { kind: 'union', of: [nodes, groupOf({ name: oneOf(choose, clients) })] } : nodes;
}

/**
 * Selects the group, sometimes together with another node or client group. Another group is always added if this group
 * has fewer than `least` nodes.
 */
function generateParticipants(choose: Choose, { groups }: Cluster, group: Target, least: number): Selector {
  const others = [...partnersOf(groups, group), ...group.clients];
  const alone = group.count >= least && (others.length === 0 || chance(choose, 0.75));
  return alone || others.length === 0
    ? groupOf(group)
    : { kind: 'union', of: [groupOf(group), groupOf({ name: oneOf(choose, others) })] };
}

/** The groups that this group exchanges messages with; all other groups if no such traffic was observed. */
function partnersOf(groups: readonly Target[], { name, talksTo }: Target): readonly string[] {
  const others = groups.map((each) => each.name).filter((other) => other !== name);
  const partners = others.filter((other) => talksTo.includes(other));
  return partners.length > 0 ? partners : others;
}

const sizeOfAll = ({ groups, clients }: Cluster): number =>
  groups.reduce((sum, { count }) => sum + count, clients);

/** Generates two disjoint sides. */
function drawSides(
  choose: Choose,
  { groups }: Cluster,
  group: Target,
  given: Selector | undefined,
): readonly [Selector, Selector] {
  const near = group.count > 1 && group.talksTo.includes(group.name);
  const others = [...partnersOf(groups, group), ...group.clients];
  const left = given ?? (group.count > 1 ? generateAnchor(choose, group) : groupOf(group));
  const far = others.length > 0 && (!near || chance(choose, 0.25));
  if (far) return [chance(choose, 0.5) ? groupOf(group) : left, groupOf({ name: oneOf(choose, others) })];
  if (group.count === 1) return [left, left];
  const rest: Selector = { kind: 'others', of: groupOf(group), but: left };
  return [left, chance(choose, 0.5) ? rest : { kind: 'random', of: rest, count: 1 }];
}
