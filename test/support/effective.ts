/** Removes settings that have no effect, so that a scenario can be compared with its printed form, which omits them. */
import type { Policy } from '../../src/model/policy.js';
import { calleesOf, usageByClients, usageByNodes } from '../../src/scenario/policy-usage.js';
import { withTimeouts } from '../../src/scenario/print.js';
import type { Scenario } from '../../src/scenario/scenario.js';
import { type Usage, unusedIn } from '../../src/sim/calls/no-effect.js';
import { valuesOf } from './scenario.js';
import { models } from './small-scenario.js';

const unusedKeys = (policy: Partial<Policy>, usage: Usage) =>
  Object.fromEntries(unusedIn(policy, usage).map(({ key }) => [key, undefined]));

/** Returns `scenario` without the call policies and policy settings that have no effect in `original`. */
export function effective(scenario: Scenario, original: Scenario = scenario) {
  const countOf = (name: string) => original.nodes.find((group) => group.name === name)?.count;
  const clients = scenario.clients.map((group, i) => {
    const own = original.clients[i]!;
    return { ...group, ...unusedKeys(own, usageByClients(own, countOf)) };
  });
  const nodes = scenario.nodes.map((group, i) => {
    const own = withTimeouts(original.nodes[i]!, models);
    const callees = calleesOf(own, models.get(own.model));
    const calls = Object.entries(withTimeouts(group, models).calls)
      .filter(([callee]) => callees?.has(callee) ?? true)
      .map(([callee, policy]) => [
        callee,
        { ...policy, ...unusedKeys(own.calls[callee]!, usageByNodes(own, callee, countOf)) },
      ]);
    return { ...group, calls: Object.fromEntries(calls) };
  });
  return { ...valuesOf(scenario), clients, nodes };
}
