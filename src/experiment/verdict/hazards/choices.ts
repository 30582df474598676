/** Finds the random choices that decide a whole run. A few runs can then agree closely, and all miss the case that matters. */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { sumOf } from '../../../kernel/collect.js';
import { groupsOf, type Selector } from '../../../language/selectors/selector.js';
import { scalable } from '../../../model/control-plane.js';
import { electsLeader, forwards } from '../../../model/extensions.js';
import { nameService } from '../../../model/places.js';
import type { Policy } from '../../../model/policy.js';
import { groupsCalledBy } from '../../../scenario/called-groups.js';
import { modelOf } from '../../../scenario/model-of.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { isPooled } from '../../../sim/calls/connection.js';
import { selectorsOf } from '../../../sim/faults/index.js';
import { SLOTS } from '../../../sim/world/listener.js';
import { relevantResources } from '../../run/key-classes.js';

/** The largest number of outcomes of one such choice, or 0 if there is none. */
export const choicesIn = (scenario: Scenario, metrics: Metrics): number =>
  Math.max(roleChoices(scenario), ...placementsIn(scenario, metrics).map(({ choices }) => choices));

/** Chance decides whether a fault hits the leader, and in which region the leader is elected. */
function roleChoices(scenario: Scenario): number {
  const selectors = scenario.faults.flatMap(({ action }) => selectorsOf(action));
  const counts = scenario.nodes.map((group) => {
    const model = modelOf(scenario, group);
    if (model === undefined || group.count === 1 || scalable.of(model)) return 0;
    const isElected = electsLeader.of(model) === true;
    const own = selectors.filter((each) => groupsOf(each).size === 0 || groupsOf(each).has(group.name));
    return (isElected && scenario.regions !== undefined) || own.some((each) => isBlind(each, isElected))
      ? group.count
      : 0;
  });
  return Math.max(0, ...counts);
}

/** Whether the roles of the selected nodes differ from run to run. */
function isBlind(selector: Selector, isElected: boolean): boolean {
  switch (selector.kind) {
    case 'random':
    case 'majority':
    case 'minority':
      return selector.of.kind !== 'role';
    case 'node':
    case 'zone':
    case 'region':
      return isElected;
    case 'others':
      return isBlind(selector.of, isElected) || isBlind(selector.but, isElected);
    case 'union':
      return selector.of.some((each) => isBlind(each, isElected));
    default:
      return false;
  }
}

/** Lasting connections that chance places. */
interface Placement {
  /** The group that they go to or through. */
  readonly group: string;
  /** The number of nodes among which chance chooses. */
  readonly choices: number;
  /** The least number of connections. It is absent if one unlucky caller gets none at all. */
  readonly connections?: number;
}

export function placementsIn(scenario: Scenario, metrics: Metrics): Placement[] {
  const { nodes, clients } = scenario;
  const groupOf = (name: string) => nodes.find((each) => each.name === name)!;
  const sizeBehind = (group: NodeGroup) =>
    Math.max(0, ...groupsCalledBy(group).map((name) => groupOf(name).count));
  // This resource exists only if the callers may open more connections than the server accepts.
  const canRunOut = (target: string) =>
    relevantResources(scenario, metrics).some(({ group, name }) => group === target && name === SLOTS);
  const placedBy = (
    { balance, connection }: Partial<Policy>,
    callers: number,
    group: string,
  ): Placement[] => {
    if (connection === undefined || !isPooled(connection) || connection.idle === 0) return [];
    const callee = groupOf(group);
    const isName = nameService.of(modelOf(scenario, callee)) !== undefined;
    const servers = isName ? sizeBehind(callee) : callee.count;
    return [
      ...(balance?.kind === 'sticky' ? [{ group, choices: servers, connections: callers }] : []),
      // The pools that fill first keep the slots.
      ...(connection.min > 0 && canRunOut(group) ? [{ group, choices: callers }] : []),
    ];
  };
  const callersOf = (name: string) =>
    sumOf(clients, ({ target, count, sessions }) => (target === name ? (sessions?.count ?? count) : 0)) +
    sumOf(nodes, (group) => (groupsCalledBy(group).includes(name) ? group.count : 0));
  return [
    ...clients.flatMap((group) => placedBy(group, group.sessions?.count ?? group.count, group.target)),
    ...nodes.flatMap((group) => [
      ...Object.entries(group.calls).flatMap(([target, policy]) => placedBy(policy, group.count, target)),
      ...(forwards.of(modelOf(scenario, group))?.connections?.(group.params).binds
        ? [{ group: group.name, choices: sizeBehind(group), connections: callersOf(group.name) }]
        : []),
    ]),
  ].filter(({ choices }) => choices > 1);
}
