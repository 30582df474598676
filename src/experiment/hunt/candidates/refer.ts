/** Finds and replaces references to nodes and groups in faults, links, parameters and policies. */

import { groupsOf, type Selector } from '../../../language/selectors/selector.js';
import type { Policy } from '../../../model/policy.js';
import { pushesOf } from '../../../scenario/node-group.js';
import type { NodeGroup, ParamSetting, Scenario } from '../../../scenario/scenario.js';
import type { Fault, FaultAction } from '../../../sim/faults/index.js';
import { faultText, selectorsOf as selectorsOfFault, withSelectors } from '../../../sim/faults/index.js';
import { withCallees } from '../../../sim/steps/parts.js';

/** Lists, in ascending order, the numbers of the group's nodes that a fault or link refers to. */
export function numbersNamed({ faults, network }: Scenario, group: string): readonly number[] {
  const numbers = selectorsOf({ faults, network }).flatMap((selector) => numbersIn(selector, group));
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** Whether a fault, a link, a client, a lifecycle, a push or a structured parameter names this group. */
export const isNamed = (scenario: Scenario, group: string): boolean =>
  selectorsOf(scenario).some((selector) => groupsOf(selector).has(group)) ||
  scenario.clients.some(({ target }) => target === group) ||
  scenario.nodes.flatMap(pushesOf).some(({ sessions }) => sessions === group) ||
  scenario.nodes.some(
    ({ lifecycle, params }) =>
      lifecycle?.machines === group ||
      Object.values(params).some(
        (each) => typeof each === 'object' && 'written' in each && each.groups.includes(group),
      ),
  );

/** Replaces each group that `group` calls by the result of `other`. A result of `undefined` removes the callee. */
export function rerouted(group: NodeGroup, other: (name: string) => string | undefined): NodeGroup {
  const calls = Object.entries(group.calls).flatMap(([name, policy]) => {
    const callee = other(name);
    return callee === undefined ? [] : [[callee, withFallback(policy, other)] as const];
  });
  const versions = group.versions?.map((each) => ({ ...each, params: reroutedParams(each.params, other) }));
  const params = reroutedParams(group.params, other);
  return { ...group, params, calls: Object.fromEntries(calls), ...(versions && { versions }) };
}

function reroutedParams(given: NodeGroup['params'], other: (name: string) => string | undefined) {
  const all = (names: readonly string[]) => [...new Set(names.flatMap((name) => other(name) ?? []))];
  const params = Object.entries(given).map(([key, setting]): [string, ParamSetting] => {
    if (typeof setting !== 'object') return [key, setting];
    if ('nodes' in setting) return [key, { nodes: all(setting.nodes) }];
    if ('routes' in setting) {
      const routes = setting.routes.flatMap(({ group: name, share }) => {
        const next = other(name);
        return next === undefined ? [] : [{ group: next, share }];
      });
      return [key, { routes }];
    }
    if (!('steps' in setting)) return [key, setting];
    const steps = setting.steps.map((each) => ({ ...each, steps: withCallees(each.steps, other) }));
    return [key, { steps }];
  });
  return Object.fromEntries(params);
}

function withFallback<P extends Partial<Policy>>(policy: P, other: (name: string) => string | undefined): P {
  const { fallback } = policy;
  if (fallback?.kind !== 'call') return policy;
  const group = other(fallback.group);
  return { ...policy, fallback: group === undefined ? { kind: 'none' } : { kind: 'call', group } };
}

const selectorsOf = ({ faults, network }: Pick<Scenario, 'faults' | 'network'>): readonly Selector[] => [
  ...faults.flatMap(({ action }) => selectorsOfFault(action)),
  ...network.links.flatMap(({ from, to }) => [from, to]),
];

function numbersIn(selector: Selector, group: string): readonly number[] {
  const numbers: number[] = [];
  mapped(selector, (leaf) => {
    if (leaf.kind === 'node' && leaf.group === group) numbers.push(leaf.index);
    return leaf;
  });
  return numbers;
}

/** Renumbers the nodes of a group in the scenario. Nodes that are not in the map keep their numbers. */
export function renumbered(
  scenario: Scenario,
  group: string,
  numbers: ReadonlyMap<number, number>,
): Scenario {
  if (numbers.size === 0) return scenario;
  return withOtherSelectors(scenario, (selector) =>
    selector.kind === 'node' && selector.group === group
      ? { ...selector, index: numbers.get(selector.index) ?? selector.index }
      : selector,
  );
}

/**
 * Rewrites the scenario's node selectors. `leaf` maps each selector that has no nested selectors to its replacement.
 */
function withOtherSelectors(scenario: Scenario, leaf: (selector: Selector) => Selector): Scenario {
  const other = (selector: Selector): Selector => mapped(selector, leaf);
  const { faults, network } = scenario;
  return {
    ...scenario,
    faults: faults.map((fault) => withAction(fault, withSelectors(fault.action, other))),
    network: {
      ...network,
      links: network.links.map((rule) => ({ ...rule, from: other(rule.from), to: other(rule.to) })),
    },
  };
}

function mapped(selector: Selector, leaf: (selector: Selector) => Selector): Selector {
  const other = (part: Selector): Selector => mapped(part, leaf);
  switch (selector.kind) {
    case 'random':
    case 'majority':
    case 'minority':
    case 'zone':
    case 'region':
      return { ...selector, of: other(selector.of) };
    case 'others':
      return { ...selector, of: other(selector.of), but: other(selector.but) };
    case 'union':
      return { ...selector, of: selector.of.map(other) };
    default:
      return leaf(selector);
  }
}

/** The fault with another action. */
export const withAction = ({ at, duration }: Fault, action: FaultAction): Fault =>
  withText({ at, duration, action });

/** The fault with its `text` updated. */
export const withText = ({ at, duration, action }: Omit<Fault, 'text'>): Fault => {
  const fault = { at, duration, action };
  return { text: faultText(fault), ...fault };
};
