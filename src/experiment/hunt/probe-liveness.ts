/**
 * Finds out whether a liveness condition is about all nodes of a group, as a sum of their shares is. A condition receives only
 * the running nodes, so such a one says nothing about the protocol while a node is down.
 */
import type { Scenario } from '../../scenario/scenario.js';
import { nodeOf } from '../../sim/faults/generate/nodes.js';
import { type Models, simulate } from '../run/simulate.js';

/** Whether a condition of the group becomes false at once and for good, both if its first node crashes and if its last does. */
export function countsAllNodes(scenario: Scenario, models: Models, name: string): boolean {
  const group = scenario.nodes.find((each) => each.name === name);
  if (!group || group.count < 3 || models.get(group.model)!.assumes?.(group.params).goneMax !== undefined)
    return false;
  return scenario.expect.some((expectation) => {
    if (expectation.kind !== 'eventually' || expectation.group !== name) return false;
    const at: number = expectation.within;
    const breaksIt = (index: number) => {
      const action = { kind: 'crash', nodes: nodeOf({ name }, index), disk: undefined } as const;
      const faults = [{ text: '', at, duration: undefined, action }];
      const probe = { ...scenario, duration: 2 * at, faults, expect: [expectation], observe: [] };
      const { unmet, endedAt } = simulate(probe, models, { seed: scenario.seed }).record;
      return unmet?.[0]?.periods.some(({ from, to }) => from === at && to === endedAt);
    };
    return [1, group.count].every(breaksIt);
  });
}
