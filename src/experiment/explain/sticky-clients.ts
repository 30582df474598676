/** Warns when a bound may have failed because sticky clients cannot spread their load over all nodes. */
import { sumOf } from '../../kernel/collect.js';
import type { Arrivals } from '../../language/arrivals/index.js';
import { modelOf } from '../../scenario/model-of.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';

/** One warning for each group that has more nodes than sticky clients. Show them only if a bound fails. */
export const stickyWarnings = (scenario: Scenario): readonly string[] =>
  scenario.nodes.flatMap((group) => {
    // Check each client group separately, because a large group does not spread the load of a small one.
    const sticky = scenario.clients.filter(
      ({ target, balance, count, arrivals }) =>
        target === group.name && balance.kind === 'sticky' && count < group.count && !isSingle(arrivals),
    );
    const clients = sumOf(sticky, ({ count }) => count);
    if (clients === 0 || clients >= group.count || !sharesLoadByCaller(scenario, group)) return [];
    const names = sticky.map(({ name }) => name).join(', ');
    const subject = clients === 1 ? 'The only client' : `The ${clients} clients`;
    const reach = clients === 1 ? 'uses only 1' : `use at most ${clients}`;
    const settings = sticky.map(({ name }) => `--set clients.${name}.balance=round-robin`).join(' ');
    return (
      `${subject} of ${names} ${reach} of the ${group.count} nodes of ${group.name} at a time, ` +
      `because balance is sticky. To spread the load, use ${settings}.`
    );
  });

/** A single request cannot be spread. */
const isSingle = (arrivals: Arrivals): boolean => arrivals.kind === 'trace' && arrivals.at.length <= 1;

/** Whether the caller's choice decides which node does the work. In a store or a queue, the protocol decides. */
export function sharesLoadByCaller(scenario: Scenario, group: NodeGroup): boolean {
  const model = modelOf(scenario, group);
  if (model === undefined) return false;
  return model.kind !== 'store' && model.kind !== 'queue' && model.selectors?.leader === undefined;
}
