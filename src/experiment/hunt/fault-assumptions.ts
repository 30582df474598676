/**
 * Keeps generated faults within the assumptions of a scenario (the key `never` of its groups).
 *
 * Generators choose their targets with `canDraw`, but a fault can also reach a second group, such as the other end of a link.
 */

import { LOSS } from '../../scenario/keys/never.js';
import { contradictionOf } from '../../scenario/never.js';
import type { Scenario } from '../../scenario/scenario.js';
import { groupOf, union } from '../../sim/faults/generate/nodes.js';
import type { Fault, FaultAction } from '../../sim/faults/index.js';
import { withAction } from './candidates/refer.js';

/** Narrows each fault that could violate an assumption, and removes it if that is not enough. */
export const withinAssumptions = (scenario: Scenario, faults: readonly Fault[]): readonly Fault[] =>
  faults.flatMap((fault) => {
    if (contradictionOf(scenario, fault.action) === undefined) return fault;
    const action = narrowed(scenario, fault.action);
    return contradictionOf(scenario, action) === undefined ? withAction(fault, action) : [];
  });

/** Spares the links of the groups that never lose a message. */
function narrowed({ nodes, clients }: Scenario, action: FaultAction): FaultAction {
  if (action.kind === 'interrupt') return { ...action, reaching: undefined };
  if (action.kind !== 'degrade' || action.to !== undefined) return action;
  const peers = [...nodes.filter(({ never }) => !never?.includes(LOSS)), ...clients];
  return peers.length === 0 ? action : { ...action, to: union(peers.map(groupOf)) };
}
