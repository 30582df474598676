/**
 * Finds the node groups that work can reach, and the operations under which it arrives.
 *
 * Only the structure of the file counts: a call that is rare, or that needs a fault, reaches its group. Where the file
 * does not tell, the answer errs towards "reached".
 */

import { cached } from '../kernel/cached.js';
import {
  delivers,
  enqueues,
  followsPlan,
  forwards,
  pullsFrom,
  startsOperations,
  subscribes,
} from '../model/extensions.js';
import type { AnyModel } from '../model/model.js';
import { OperationKinds } from '../model/operations.js';
import type { FaultAction } from '../sim/faults/index.js';
import { OTHER, type Step } from '../sim/steps/index.js';
import { keywordOf } from '../sim/steps/keywords.js';
import { allSteps, changed } from '../sim/steps/parts.js';
import { groupsNamed, pulledBy, pullersOf } from './called-groups.js';
import { modelOf } from './model-of.js';
import { mayMatch } from './never.js';
import { stepsOf } from './node-group.js';
import { visible } from './read/params.js';
import type { NodeGroup, ParamSetting, Scenario } from './scenario.js';

/** Stands for the operations whose names a model or a program chooses. */
export const ANY_OPERATION = '*';

/** The operations that can arrive at each node group. A group that no work can reach has no entry. */
export type Reach = ReadonlyMap<string, ReadonlySet<string>>;

interface Arrival {
  readonly group: string;
  readonly f: string;
}

export const reachOf = cached((scenario: Scenario): Reach => {
  const groups = new Map(scenario.nodes.map((group) => [group.name, group]));
  const reach = new Map<string, Set<string>>();
  const due = sourcesOf(scenario);
  // The loop also visits the arrivals that it adds.
  for (const { group: name, f } of due) {
    const group = groups.get(name);
    if (group === undefined || reach.get(name)?.has(f)) continue;
    reach.set(name, (reach.get(name) ?? new Set<string>()).add(f));
    due.push(...sentBy(scenario, group, f));
  }
  return reach;
});

/** Whether the scenario has code of the user's, which may send anything to any group. */
export const hasOwnCode = (scenario: Scenario): boolean =>
  scenario.plugins.length > 0 ||
  scenario.clients.some(({ driver }) => driver !== undefined) ||
  scenario.nodes.some((group) => modelOf(scenario, group) === undefined);

/** The actions of all faults, whether they have a time or a rate. */
export const actionsOf = ({ faults, timing }: Scenario): readonly FaultAction[] =>
  [...faults, ...(timing?.recurring?.faults ?? [])].map(({ action }) => action);

/** The steps, in any version, that an operation may run at a group. Nested steps are included. */
export function stepsFor({ operations }: Scenario, group: NodeGroup, f: string): readonly Step[] {
  return settingsOf(group).flatMap(([, setting]) => {
    const all = typeof setting === 'object' && 'steps' in setting ? setting.steps : [];
    const named = (name: string | undefined) => all.find(({ operation }) => operation === name);
    const own = f === ANY_OPERATION ? undefined : (named(f) ?? named(operations[f]) ?? named(OTHER));
    return (own ? [own] : all).flatMap(({ steps }) => [...allSteps(steps)]);
  });
}

/** The steps that give the nodes of a group roles. The nodes compete for those whether or not requests arrive. */
export const electionsOf = (group: NodeGroup): readonly Step[] =>
  stepsOf(group).flatMap(({ steps }) => [...allSteps(steps)].filter((step) => keywordOf(step).roles));

const settingsOf = (group: NodeGroup): (readonly [string, ParamSetting])[] =>
  [group, ...(group.versions ?? [])].flatMap(({ params }) => Object.entries(params));

const anything = (group: string): Arrival => ({ group, f: ANY_OPERATION });

/** The work that begins by itself: that of clients, schedules, plans and elections, and the requests of faults. */
function sourcesOf(scenario: Scenario): Arrival[] {
  const { nodes, clients } = scenario;
  if (hasOwnCode(scenario)) return nodes.map(({ name }) => anything(name));
  const ofClients = clients.flatMap(({ target, operations, transactions, script, sessions, fallback }) => [
    ...(transactions || script || sessions
      ? [anything(target)]
      : operations.flatMap(({ f, weight }) => (weight > 0 ? { group: target, f } : []))),
    ...(fallback?.kind === 'call' ? [anything(fallback.group)] : []),
  ]);
  const requests = actionsOf(scenario).filter((action) => action.kind === 'request');
  const ofNodes = nodes.flatMap((group) =>
    [
      ...startedBy(modelOf(scenario, group)!, group),
      ...requests.flatMap(({ node, f }) => (mayMatch(node, group, scenario) ? f : [])),
    ].map((f) => ({ group: group.name, f })),
  );
  const ofElections = nodes.flatMap(electionsOf).flatMap((step) => sentByStep(scenario, step, ANY_OPERATION));
  return [...ofClients, ...ofNodes, ...ofElections];
}

function startedBy(model: AnyModel, group: NodeGroup): readonly string[] {
  if (model.kind === 'client' || (followsPlan.of(model) && forwards.of(model))) return [ANY_OPERATION];
  // A consumer starts its operations only when there are records.
  const started = pullsFrom.of(model) === undefined ? startsOperations.of(model) : undefined;
  return [{ params: {} }, ...(group.versions ?? [])].flatMap(
    ({ params }) => started?.(visible({ ...group.params, ...params })) ?? [],
  );
}

/** The work that one operation at a group can cause at other groups. */
function sentBy(scenario: Scenario, group: NodeGroup, f: string): readonly Arrival[] {
  return [
    ...stepsFor(scenario, group, f).flatMap((step) => sentByStep(scenario, step, f)),
    ...settingsOf(group).flatMap(([param, setting]) =>
      (typeof setting === 'object' && 'steps' in setting ? [] : groupsNamed(setting)).flatMap((name) =>
        passedOn(scenario, group, param, f).map((sent) => ({ group: name, f: sent })),
      ),
    ),
    ...Object.values(group.calls).flatMap(({ fallback }) =>
      fallback?.kind === 'call' ? anything(fallback.group) : [],
    ),
    ...pullersOf(scenario, group.name).flatMap((name) =>
      f === ANY_OPERATION || subscriptionOf(scenario, groupNamed(scenario, name))?.takes(f) !== false
        ? anything(name)
        : [],
    ),
  ];
}

function sentByStep(scenario: Scenario, step: Step, f: string): readonly Arrival[] {
  const callee = keywordOf(step).callee?.(step);
  if (callee !== undefined && step.kind === 'call') return [{ group: callee.group, f: callee.f ?? f }];
  if (callee?.f !== undefined && enqueues.of(modelOf(scenario, groupNamed(scenario, callee.group))))
    return [{ group: callee.group, f: callee.f }];
  const named = callee ? [callee.group] : [];
  const group = (name: string): string => {
    named.push(name);
    return name;
  };
  changed(step, { group });
  return named.map(anything);
}

/** The operations that a group sends to the groups of one parameter. */
function passedOn(scenario: Scenario, group: NodeGroup, param: string, f: string): readonly string[] {
  const model = modelOf(scenario, group);
  if (pullsFrom.of(model) === param) return subscriptionOf(scenario, group)?.sends ?? [];
  if (forwards.of(model)?.to.includes(param) && !followsPlan.of(model)) return [f];
  const delivery = enqueues.of(model) && delivers.of(model);
  if (f === ANY_OPERATION || !delivery?.to.includes(param)) return [ANY_OPERATION];
  const isRead = new OperationKinds(scenario.operations).isRead(f);
  return [delivery.as({ f, isRead }, visible(group.params)) ?? ANY_OPERATION];
}

function subscriptionOf(scenario: Scenario, group: NodeGroup) {
  const model = modelOf(scenario, group);
  const source = groupNamed(scenario, pulledBy(group, model)[0]!);
  return subscribes.of(model)?.(visible(group.params), visible(source.params));
}

const groupNamed = ({ nodes }: Scenario, name: string): NodeGroup =>
  nodes.find((each) => each.name === name)!;
