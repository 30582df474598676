/** Derives the call graph between node groups from the scenario file. */
import { cached } from '../kernel/cached.js';
import { forwards, pullsFrom } from '../model/extensions.js';
import type { AnyModel } from '../model/model.js';
import { groupsCalled } from '../sim/steps/parts.js';
import { modelOf } from './model-of.js';
import type { NodeGroup, ParamSetting, Scenario } from './scenario.js';

/** Lists the node groups that a group calls in its steps, names in its parameters, or uses as a fallback. */
export const groupsCalledBy = ({ params, calls }: NodeGroup): readonly string[] => [
  ...new Set([
    ...Object.values(params).flatMap(groupsNamed),
    ...Object.values(calls).flatMap(({ fallback }) => (fallback?.kind === 'call' ? [fallback.group] : [])),
  ]),
];

/** Lists the node groups that a parameter value refers to. */
export function groupsNamed(setting: ParamSetting): readonly string[] {
  if (typeof setting !== 'object') return [];
  if ('nodes' in setting) return setting.nodes;
  if ('written' in setting) return setting.groups;
  if ('routes' in setting) return setting.routes.map(({ group }) => group);
  return groupsInSteps(setting);
}

/** Lists the node groups that the steps of a parameter value call. */
export const groupsInSteps = (setting: ParamSetting): readonly string[] =>
  typeof setting === 'object' && 'steps' in setting
    ? setting.steps.flatMap(({ steps }) => groupsCalled(steps))
    : [];

/**
 * Whether the scenario is a system of services, in which node groups call each other through steps or call policies.
 */
export const isSystem = ({ nodes }: Pick<Scenario, 'nodes'>): boolean =>
  nodes.some(
    ({ params, calls }) =>
      Object.keys(calls).length > 0 ||
      Object.values(params).some((setting) => groupsInSteps(setting).length > 0),
  );

/** A node group, and all groups that its requests may be forwarded to. */
export const reachedFrom = cached((nodes: readonly NodeGroup[], target: string): ReadonlySet<string> => {
  const reached = new Set([target]);
  for (const name of reached) {
    const { params = {}, calls = {} } = nodes.find((group) => group.name === name) ?? {};
    const named = Object.values(params).flatMap(groupsNamed);
    for (const next of [...named, ...Object.keys(calls)]) reached.add(next);
  }
  return reached;
});

/** The node groups that hold the sessions of a client group, behind any balancers. Empty if it has no sessions. */
export function holdersOf(
  scenario: Scenario,
  { sessions, target }: Scenario['clients'][number],
): readonly string[] {
  if (sessions === undefined) return [];
  const reached = new Set([target]);
  const holders: string[] = [];
  // The loop also visits the groups that it adds.
  for (const name of reached) {
    const group = scenario.nodes.find((each) => each.name === name)!;
    const next = forwards
      .of(modelOf(scenario, group))
      ?.to.flatMap((param) => groupsNamed(group.params[param]!));
    if (next === undefined) holders.push(name);
    for (const each of next ?? []) reached.add(each);
  }
  return holders;
}

/** The queues from which a group pulls its work. */
export function pulledBy({ params }: NodeGroup, model: AnyModel | undefined): readonly string[] {
  return groupsNamed(params[pullsFrom.of(model) ?? ''] ?? false);
}

/** Lists the groups that pull from a queue. The queue does not name them, so the call graph has no edge to them. */
export const pullersOf = (scenario: Scenario, queue: string): readonly string[] =>
  scenario.nodes.flatMap((each) =>
    pulledBy(each, modelOf(scenario, each)).includes(queue) ? each.name : [],
  );

/** A group, and the node groups from which work can reach it by calls, deliveries and pulls. */
export function upstreamOf(scenario: Scenario, target: string): ReadonlySet<string> {
  const feeds = (group: NodeGroup, name: string) => {
    const pulls = pulledBy(group, modelOf(scenario, group)).includes(name);
    const named = pulls ? Object.values(group.params).flatMap(groupsInSteps) : groupsCalledBy(group);
    return named.includes(name) || pullersOf(scenario, group.name).includes(name);
  };
  const upstream = new Set([target]);
  // The loop also visits the groups that it adds.
  for (const name of upstream)
    for (const group of scenario.nodes) if (feeds(group, name)) upstream.add(group.name);
  return upstream;
}
