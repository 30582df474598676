/** Finds the node groups whose nodes get equal shares of the work by design. No length of a run could show that exactly. */

import { cached } from '../kernel/cached.js';
import { scalable } from '../model/control-plane.js';
import { forwards, pullsFrom } from '../model/extensions.js';
import type { Balance, Policy } from '../model/policy.js';
import { groupsCalledBy, groupsInSteps, groupsNamed } from './called-groups.js';
import { modelOf } from './model-of.js';
import type { NodeGroup, Scenario } from './scenario.js';

/** The algorithms that choose anew for each request, and treat all nodes alike. */
const EVEN: readonly Balance['kind'][] = ['round-robin', 'random', 'power-of-d', 'least-connections'];

/** A fault, or the distance to a zone, can single out a node. */
export const evenlyLoadedIn = cached(
  (scenario: Scenario): ReadonlySet<string> =>
    new Set(
      scenario.faults.length > 0 || scenario.regions !== undefined
        ? []
        : scenario.nodes.filter(({ name }) => isSpreadEvenly(name, scenario)).map(({ name }) => name),
    ),
);

/** Whether the callers of a group treat its nodes alike, whatever the key of a request is. */
export const isSpreadEvenly = (name: string, scenario: Scenario): boolean =>
  scenario.nodes.some((group) => group.name === name && hasAlikeNodes(group, scenario)) &&
  isCalledEvenly(name, scenario);

/** Nodes differ by their partitions, by their machines, or by a callee with which each of them stays. */
function hasAlikeNodes(group: NodeGroup, scenario: Scenario): boolean {
  const model = modelOf(scenario, group);
  return (
    scalable.of(model) === true &&
    pullsFrom.of(model) === undefined &&
    group.lifecycle?.machines === undefined &&
    Object.values(group.calls).every(
      ({ balance }) => balance?.kind !== 'sticky' && balance?.kind !== 'pinned',
    )
  );
}

const isCalledEvenly = (name: string, scenario: Scenario): boolean =>
  scenario.clients.every(
    (each) =>
      each.target !== name || (isEvenPolicy(each) && !each.sessions && !each.schedule && !each.script),
  ) &&
  scenario.nodes.every(
    (caller) =>
      !groupsCalledBy(caller).includes(name) ||
      (isEvenPolicy(caller.calls[name] ?? {}) && leavesEven(caller, name, scenario)),
  );

const isEvenPolicy = ({ balance }: Partial<Policy>): boolean =>
  balance === undefined || EVEN.includes(balance.kind);

/** Steps leave the choice of a node to the policy. A model that names the group may choose by itself. */
function leavesEven(caller: NodeGroup, name: string, scenario: Scenario): boolean {
  const { to = [], isEven } = forwards.of(modelOf(scenario, caller)) ?? {};
  // A session stays with one server, however that was chosen.
  const hasSessions = scenario.clients.some(({ sessions }) => sessions !== undefined);
  return Object.entries(caller.params).every(
    ([param, setting]) =>
      !groupsNamed(setting).includes(name) ||
      groupsInSteps(setting).includes(name) ||
      (to.includes(param) && !hasSessions && isEven?.(caller.params) === true),
  );
}
