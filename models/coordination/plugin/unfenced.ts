/** Warns about a store that checks fencing tokens but can never receive one. */
import type { NodeGroup, Scenario, Step, StepKeyword, WarningCheck } from '../../../src/plugin.js';
import { allSteps, groupsCalled, reachedFrom, stepsOf } from '../../../src/plugin-private.js';
import { fencedBy } from '../../kit/fencing.js';
import { locks } from '../locks.js';

export const unfencedWarnings: WarningCheck = (scenario) =>
  scenario.nodes.flatMap(({ name, model, params }) => {
    const param = fencedBy.of(
      scenario.families.flatMap(({ models }) => models).find((each) => each.name === model),
    );
    if (param === undefined || params[param] !== true) return [];
    const services = lockServicesBefore(name, scenario);
    const redlock = services.find((service) => service.params.replication === 'independent');
    if (redlock === undefined && services.length > 0) return [];
    return { kind: 'no fencing token', group: name, param, locks: redlock?.name ?? null };
  });

/** The lock services whose holders call the store, directly or through other node groups. */
function lockServicesBefore(store: string, { nodes }: Scenario): readonly NodeGroup[] {
  const steps = nodes.flatMap(stepsOf).flatMap((operation) => [...allSteps(operation.steps)]);
  const callers = steps.filter((step) =>
    groupsCalled([step]).some((group) => reachedFrom(nodes, group).has(store)),
  );
  return nodes.filter(
    ({ name, model }) => model === locks.name && callers.some((step) => calleeOf(step) === name),
  );
}

const calleeOf = (step: Step) => (step.keyword as StepKeyword<Step> | undefined)?.callee?.(step)?.group;
