/**
 * Shrinks services, which get fewer steps and policies. Candidates that are not smaller by `measure.ts` are discarded later.
 */

import type { AnyModel } from '../../../model/model.js';
import type { Policy } from '../../../model/policy.js';
import type { NodeGroup, ParamSetting, Scenario } from '../../../scenario/scenario.js';
import { shrinkPolicies } from '../../../sim/calls/policy.js';
import { type OperationSteps, OTHER } from '../../../sim/steps/index.js';
import { isListener } from '../../../sim/workload/client-group.js';
import { isAboutLoad, withClients, withNodes } from './parts.js';
import type { ShrinkCandidate } from './step.js';
import { shrinkOperations } from './steps.js';

type Models = ReadonlyMap<string, AnyModel>;

/**
 * Lets the clients of a service that has lost one of their operations switch to its first operation. That is allowed only
 * if the failure depends on load; otherwise the function returns `undefined`.
 */
function withFittingClients(scenario: Scenario, { name, params }: NodeGroup): Scenario | undefined {
  const known = Object.values(params).flatMap((each) =>
    typeof each === 'object' && 'steps' in each ? each.steps.map(({ operation }) => operation) : [],
  );
  const [first] = known.includes(OTHER) ? [] : known;
  let fitted = scenario;
  for (const client of scenario.clients.filter(({ target }) => target === name)) {
    if (first === undefined || isListener(client) || client.operations.every(({ f }) => known.includes(f)))
      continue;
    if (!isAboutLoad(scenario)) return undefined;
    fitted = withClients(fitted, { ...client, operations: [{ f: first, weight: 1 }] });
  }
  return fitted;
}

/** Generates candidates in which one service has fewer steps or a simpler call policy. */
export function* shrinkServices(scenario: Scenario, models: Models): Iterable<ShrinkCandidate> {
  for (const group of scenario.nodes)
    for (const [candidate, what] of [...withFewerSteps(group), ...withSimplePolicies(group)]) {
      const fitted = withFittingClients(withNodes(scenario, candidate, models), candidate);
      if (fitted !== undefined) yield { scenario: fitted, what: `${group.name}: ${what}` };
    }
}

function* withFewerSteps(group: NodeGroup): Iterable<readonly [NodeGroup, string]> {
  for (const [key, setting] of Object.entries(group.params)) {
    if (typeof setting !== 'object' || !('steps' in setting)) continue;
    const { steps: all } = setting;
    const doing = (steps: readonly OperationSteps[]): NodeGroup => {
      const changed: ParamSetting = { steps };
      return { ...group, params: { ...group.params, [key]: changed } };
    };
    for (const [i, each] of all.entries()) {
      if (all.length > 1) yield [doing(all.toSpliced(i, 1)), `no ${each.operation}`];
      for (const steps of shrinkOperations(each.steps))
        yield [doing(all.with(i, { ...each, steps })), `reduced steps for ${each.operation}`];
    }
  }
}

function* withSimplePolicies(group: NodeGroup): Iterable<readonly [NodeGroup, string]> {
  for (const [callee, policy] of Object.entries(group.calls)) {
    const withPolicy = (other: Partial<Policy>): NodeGroup => ({
      ...group,
      calls: { ...group.calls, [callee]: other },
    });
    const { [callee]: _, ...others } = group.calls;
    yield [{ ...group, calls: others }, `calls ${callee} without a policy`];
    for (const gone of Object.keys(policy) as (keyof Policy)[]) {
      const { [gone]: __, ...rest } = policy;
      yield [withPolicy(rest), `calls ${callee} without ${gone}`];
    }
    for (const { keyword, policy: candidate } of shrinkPolicies(policy))
      yield [withPolicy(candidate), `calls ${callee} with a reduced ${keyword}`];
  }
}
