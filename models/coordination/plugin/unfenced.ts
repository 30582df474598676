/** Finds a store that checks fencing tokens but can never receive one. */
import type { EffectCheck, NodeGroup, Scenario, Step, StepKeyword } from '../../../src/plugin.js';
import {
  allSteps,
  groupsCalled,
  hasOwnCode,
  reachedFrom,
  reachOf,
  stepsOf,
} from '../../../src/plugin-private.js';
import { fencedBy } from '../../kit/fencing.js';
import { locks } from '../locks.js';

export const unfencedStores: EffectCheck = (scenario) =>
  scenario.nodes.flatMap(({ name, model, params }) => {
    const param = fencedBy.of(
      scenario.families.flatMap(({ models }) => models).find((each) => each.name === model),
    );
    if (param === undefined || params[param] !== true) return [];
    if (hasOwnCode(scenario) || !reachOf(scenario).has(name)) return [];
    const services = lockServicesBefore(name, scenario);
    if (services.some((service) => service.params.replication !== 'independent')) return [];
    const [redlock] = services;
    return {
      paths: [`nodes.${name}.params.${param}`],
      needs: `a fencing token that reaches ${name}`,
      hint: redlock
        ? `${redlock.name} issues no fencing tokens; they need replication: raft`
        : `call ${name} inside "with lock" or "if leader"`,
      causes: services.map((service) => `nodes.${service.name}.params.replication`),
    };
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
