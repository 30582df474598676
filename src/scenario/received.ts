/** Finds operations that a group's parameters name, and that the scenario sends, but never to that group. */

import { forwards } from '../model/extensions.js';
import type { AnyModel } from '../model/model.js';
import { OTHER } from '../sim/steps/index.js';
import { keywordOf } from '../sim/steps/keywords.js';
import { allSteps } from '../sim/steps/parts.js';
import { groupsCalledBy, groupsInSteps, groupsNamed } from './called-groups.js';
import { modelOf } from './model-of.js';
import { stepsOf } from './node-group.js';
import { reachOf } from './reach.js';
import type { EffectCheck, NodeGroup, Scenario } from './scenario.js';

type Parts = Pick<Scenario, 'nodes' | 'clients' | 'faults' | 'operations'>;
type ModelOf = (group: NodeGroup) => AnyModel | undefined;

/** Whether no request can reach the group under this name. It is false wherever a model chooses the name itself. */
export function neverReceives(parts: Parts, modelFor: ModelOf, target: string, f: string): boolean {
  const { nodes, clients, faults, operations = {} } = parts;
  if (nodes.some(({ model }) => model.startsWith('.'))) return false;
  if (faults.some(({ action }) => action.kind === 'request' && action.f === f)) return false;
  const senders = clients.filter((each) => each.operations.some((operation) => operation.f === f));
  // An experiment may leave out a client, and its operations with it. That is no mistake in a name.
  const isLeftOut = senders.length === 0 && !Object.values<string>(operations).includes(f);
  const reached = new Set([target]);
  // The loop also visits the groups that it adds.
  for (const name of reached) {
    const own = clients.filter((each) => each.target === name);
    if (own.some((each) => isLeftOut || senders.includes(each) || each.transactions || each.script))
      return false;
    for (const caller of nodes) {
      if (!caller.versions?.length && !groupsCalledBy(caller).includes(name)) continue;
      if (forwards.of(modelFor(caller)) && stepsOf(caller).length === 0) reached.add(caller.name);
      else if (maySend(caller, name, f, operations[f])) return false;
    }
  }
  return true;
}

/** A call without an operation passes on the operation whose steps it is in. */
function maySend(caller: NodeGroup, target: string, f: string, kind: string | undefined): boolean {
  const settings = [caller, ...(caller.versions ?? [])].flatMap(({ params }) => Object.values(params));
  if (settings.some((each) => groupsNamed(each).includes(target) && groupsInSteps(each).length === 0))
    return true;
  if (
    Object.values(caller.calls).some(({ fallback }) => fallback?.kind === 'call' && fallback.group === target)
  )
    return true;
  return stepsOf(caller).some(({ operation, steps }) =>
    [...allSteps(steps)].some((step) => {
      const callee = keywordOf(step).callee?.(step);
      if (callee?.group !== target) return false;
      if (step.kind !== 'call') return true;
      return callee.f === undefined ? [f, kind, OTHER].includes(operation) : callee.f === f;
    }),
  );
}

export const renamedHint = (group: string): string =>
  `a step such as call ${group}.read sends the name read, whereas call ${group} passes on the name of its own operation`;

/** Finds the service times of a store that no request selects. A store that nobody calls is no mistake. */
export const unreceivedOperations: EffectCheck = (scenario) =>
  scenario.nodes
    .filter((group) => modelOf(scenario, group)?.kind === 'store')
    .flatMap(({ name, params }) =>
      Object.entries(params).flatMap(([param, setting]) =>
        (typeof setting === 'object' && 'delays' in setting ? setting.delays : [])
          .map(({ operation }) => operation)
          .filter((f) => Object.hasOwn(scenario.operations ?? {}, f) && reachOf(scenario).has(name))
          .filter((f) => neverReceives(scenario, (group) => modelOf(scenario, group), name, f))
          .map((f) => ({
            paths: [`nodes.${name}.params.${param}.${f}`],
            needs: `a call that reaches ${name} under the name ${f}`,
            hint: renamedHint(name),
            causes: [],
          })),
      ),
    );
