/**
 * Generates shrink candidates, which are scenarios with one simplification each. Candidates are grouped into passes,
 * and each pass tries its largest simplification first.
 *
 * Each candidate is valid and has a smaller measure (`candidates/measure.ts`) than the original, so shrinking
 * terminates. The generators are pure and lazy.
 */

import type { Instant } from '../../kernel/time.js';
import type { AnyModel } from '../../model/model.js';
import { defaultSettings } from '../../scenario/read/params.js';
import { unsentOperations } from '../../scenario/read/unsent.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Scope } from '../../sim/faults/shrink/selectors.js';
import { afresh } from './candidates/afresh.js';
import { fewerClients, fewerOperations, laterClients } from './candidates/clients.js';
import { type DefaultsOf, isSmaller, measureOf, measureOfPlan, metricsOf } from './candidates/measure.js';
import { betterNetwork, constantLatencies } from './candidates/network.js';
import { fewerNodes, plainerNodes } from './candidates/nodes.js';
import { fewer, type Plan, type PlanPass, pairs, rounder, shorter, shrink } from './candidates/plans.js';
import { fewerServices, shrinkServices } from './candidates/services.js';
import type { Knowledge, ShrinkCandidate } from './candidates/step.js';
import { earlier, shorterRuns, tidier } from './candidates/times.js';

export type Propose = (scenario: Scenario, knowledge: Knowledge) => Iterable<ShrinkCandidate>;

/** One kind of simplification. */
interface Pass {
  readonly propose: Propose;
  /**
   * Whether the pass continues from the same position after a successful step, instead of starting again. This suits
   * passes whose candidates change independent parts.
   */
  readonly goesOn: boolean;
}

const NO_MODELS: ReadonlyMap<string, AnyModel> = new Map();

const plans = (pass: PlanPass): Propose =>
  function* (scenario) {
    for (const { plan, what } of pass(scenario.faults, scenario))
      yield { scenario: { ...scenario, faults: plan }, what };
  };

const untilFailure: Propose = (scenario, { failedAt }) => shorterRuns(scenario, failedAt);

/** A pass over independent parts: faults, parameters, network features. */
const partwise = (propose: Propose): Pass => ({ propose: onlySmaller(propose), goesOn: true });

/** A pass that starts again with its largest step after each success, like a bisection. */
const boldly = (propose: Propose): Pass => ({ propose: onlySmaller(propose), goesOn: false });

function onlySmaller(propose: Propose): Propose {
  return function* (scenario, knowledge) {
    const defaults = defaultsIn(scenario, knowledge);
    const measure = measureOf(scenario, defaults);
    const unsent = (each: Scenario) => unsentOperations(each, knowledge.models ?? NO_MODELS).length;
    for (const candidate of propose(scenario, knowledge))
      if (
        isSmaller(metricsOf(candidate.scenario, defaults), measure) &&
        unsent(candidate.scenario) <= unsent(scenario)
      )
        yield candidate;
  };
}

/**
 * The shrinking passes, most useful first. The first passes shorten the run, remove services or move faults earlier,
 * which makes all later candidates cheaper to run. The remaining passes reduce faults, operations, clients, nodes,
 * duration and latencies.
 */
export const PASSES: readonly Pass[] = [
  boldly((scenario, knowledge) =>
    knowledge.failedAt === undefined ? [] : untilFailure(scenario, knowledge),
  ),
  boldly(tidier),
  partwise(plans(fewer)),
  boldly((scenario, { models }) => fewerServices(scenario, models ?? NO_MODELS)),
  boldly(earlier),
  partwise(plans(shrink)),
  partwise(plans(shorter)),
  boldly(fewerOperations),
  boldly(laterClients),
  boldly(fewerClients),
  boldly((scenario, { models }) => fewerNodes(scenario, models ?? NO_MODELS)),
  partwise((scenario, { models }) => shrinkServices(scenario, models ?? NO_MODELS)),
  partwise((scenario, { models }) => plainerNodes(scenario, models ?? NO_MODELS)),
  partwise(betterNetwork),
  boldly(untilFailure),
  partwise(constantLatencies),
  partwise(plans(rounder)),
  boldly(plans(pairs)),
  boldly((scenario, { first }) => afresh(scenario, first)),
];

function defaultsIn({ nodes }: Scenario, { models }: Knowledge): DefaultsOf {
  const settings = new Map(
    nodes.map(({ model }) => [model, models?.has(model) ? defaultSettings(models.get(model)!) : undefined]),
  );
  return ({ model }) => settings.get(model);
}

/** The assumed end of the run when a fault plan is shrunk without a scenario. */
const FAR: Instant = 1e15;

const PLAN_PASSES: readonly PlanPass[] = [fewer, shrink, shorter, rounder, pairs];

/**
 * Generates smaller fault plans, with fewer, simpler or shorter faults.
 *
 * @param scope the groups that can be hit; if omitted, only the first node of each group can be named
 */
export function* shrinkPlans(
  plan: Plan,
  scope: Scope = { duration: undefined, nodes: [], clients: [] },
): Iterable<Plan> {
  const end = scope.duration ?? FAR;
  const measure = measureOfPlan(plan, end);
  for (const pass of PLAN_PASSES)
    for (const candidate of pass(plan, scope))
      if (isSmaller(measureOfPlan(candidate.plan, end), measure)) yield candidate.plan;
}
