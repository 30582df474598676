/** Finds the connections that are placed by chance and then last, so that one draw decides a whole run. */
import type { Metrics } from '../../analysis/metrics/metrics.js';
import { forwards } from '../../model/extensions.js';
import { nameService } from '../../model/places.js';
import type { Policy } from '../../model/policy.js';
import { groupsCalledBy } from '../../scenario/called-groups.js';
import { modelOf } from '../../scenario/model-of.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import { isPooled } from '../../sim/calls/connection.js';
import { SLOTS } from '../../sim/world/listener.js';
import { relevantResources } from '../run/key-classes.js';

/** The largest number of nodes among which chance chooses, or 0 if it places no lasting connection. */
export function placementChoices(scenario: Scenario, metrics: Metrics): number {
  const { nodes, clients } = scenario;
  const groupOf = (name: string) => nodes.find((each) => each.name === name)!;
  const sizeBehind = (group: NodeGroup) =>
    Math.max(0, ...groupsCalledBy(group).map((name) => groupOf(name).count));
  // This resource exists only if the callers may open more connections than the server accepts.
  const canRunOut = (target: string) =>
    relevantResources(scenario, metrics).some(({ group, name }) => group === target && name === SLOTS);
  const choicesOf = ({ balance, connection }: Partial<Policy>, callers: number, target: string): number => {
    if (connection === undefined || !isPooled(connection) || connection.idle === 0) return 0;
    const callee = groupOf(target);
    const isName = nameService.of(modelOf(scenario, callee)) !== undefined;
    const servers = isName ? sizeBehind(callee) : callee.count;
    // The pools that fill first keep the slots.
    return Math.max(
      balance?.kind === 'sticky' ? servers : 0,
      connection.min > 0 && canRunOut(target) ? callers : 0,
    );
  };
  const choices = Math.max(
    0,
    ...clients.map((group) => choicesOf(group, group.count, group.target)),
    ...nodes.flatMap((group) => [
      ...Object.entries(group.calls).map(([target, policy]) => choicesOf(policy, group.count, target)),
      forwards.of(modelOf(scenario, group))?.connections?.(group.params).binds ? sizeBehind(group) : 0,
    ]),
  );
  return choices > 1 ? choices : 0;
}
