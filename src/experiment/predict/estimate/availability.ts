/** Availability from the availability of nodes: groups are in series, and the nodes of a group are in parallel. */
import type { EstimateResult } from '../../../analysis/results/estimate.js';
import { numbersFrom, sumOf } from '../../../kernel/collect.js';
import { exp, log } from '../../../kernel/math.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { Fault } from '../../../sim/faults/index.js';
import { fewestNodes, type Member } from './groups.js';
import { covers, touches } from './network.js';
import type { Need } from './visit.js';

/** For a rare, recurring fault: the nodes that it stops, and the share of the time that they are down. */
export function downtimeOf({ action, every, duration }: Fault): { of: Selector; share: number } | undefined {
  if (every === undefined || duration === undefined || (action.kind !== 'crash' && action.kind !== 'pause'))
    return undefined;
  return { of: (action as { readonly nodes: Selector }).nodes, share: Math.min(1, duration / every) };
}

/** `assumed` is the availability of a node that no recurring fault hits. */
export function partOf(
  need: Need,
  group: Member,
  faults: readonly Fault[],
  assumed: number,
): EstimateResult['availability'][number]['parts'][number] {
  const hits = faults.flatMap((fault) => downtimeOf(fault) ?? []).filter(({ of }) => touches(of, group));
  const running = fewestNodes(group);
  const together = sumOf(hits, ({ of, share }) => (covers(of, group) ? share : 0));
  // A fault of a role, such as the primary, always hits the node that a request needs.
  const nodesHit = (of: Selector) =>
    of.kind === 'role' && need.of === 1
      ? running
      : of.kind === 'random'
        ? Math.max(of.count, (of.share ?? 0) * running)
        : 1;
  const alone = sumOf(hits, ({ of, share }) => (covers(of, group) ? 0 : (share * nodesHit(of)) / running));
  const down = hits.length === 0 ? 1 - assumed : Math.min(1, alone);
  const up = Math.max(0, 1 - together);
  return {
    ...need,
    node: up * (1 - down),
    isAssumed: hits.length === 0,
    availability: up * (1 - fewerThan(need.nodes, need.of, down)),
  };
}

/** The probability that fewer than `least` of `nodes` independent nodes are up. */
function fewerThan(least: number, nodes: number, down: number): number {
  if (least > nodes || down === 1) return 1;
  if (down === 0) return 0;
  let logWays = 0;
  const sum = sumOf(numbersFrom(0, least), (up) => {
    if (up > 0) logWays += log((nodes - up + 1) / up);
    return exp(logWays + up * log(1 - down) + (nodes - up) * log(down));
  });
  return Math.min(1, sum);
}
