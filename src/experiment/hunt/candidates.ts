/**
 * Generates shrink candidates, which are scenarios with one simplification each. Candidates are grouped into passes,
 * and each pass tries its largest simplification first.
 *
 * Each candidate is valid and has a smaller measure (`candidates/measure.ts`) than the original, so shrinking
 * terminates. The generators are pure and lazy.
 */

import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import type { AnyModel } from '../../model/model.js';
import { batchProblems } from '../../scenario/batches.js';
import { groupsCalledBy, reachedFrom } from '../../scenario/called-groups.js';
import { contradictionsIn } from '../../scenario/never.js';
import { defaultSettings } from '../../scenario/read/params.js';
import { unknownDelayKeys, unsentOperations } from '../../scenario/read/unsent.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import type { Fault } from '../../sim/faults/index.js';
import type { Scope } from '../../sim/faults/shrink/selectors.js';
import {
  fewerAttempts,
  fewerClients,
  fewerOperations,
  firstOperations,
  laterClients,
  simplerPolicies,
} from './candidates/clients.js';
import { betterClocks } from './candidates/clocks.js';
import { type DefaultsOf, isSmaller, measureOf, measureOfPlan, metricsOf } from './candidates/measure.js';
import { betterNetwork, constantLatencies } from './candidates/network.js';
import { fewerNodes, simplerNodes, threeNodes } from './candidates/nodes.js';
import { endingAt } from './candidates/parts.js';
import {
  fewer,
  inOrder,
  type Plan,
  type PlanPass,
  pairs,
  rounder,
  shorter,
  shrink,
} from './candidates/plans.js';
import { withText } from './candidates/refer.js';
import { shrinkServices } from './candidates/services.js';
import type { ShrinkCandidate, ShrinkContext } from './candidates/step.js';
import { earlier, shorterRuns, singleRun } from './candidates/times.js';

export type Propose = (scenario: Scenario, context: ShrinkContext) => Iterable<ShrinkCandidate>;

/** One kind of simplification. */
export interface Pass {
  readonly propose: Propose;
  /**
   * Whether the pass continues from the same position after a successful step, instead of starting again. This suits
   * passes whose candidates change independent parts.
   */
  readonly resumes: boolean;
  /** Whether the pass takes part only in the first round. */
  readonly isOnce?: true;
}

const NO_MODELS: ReadonlyMap<string, AnyModel> = new Map();

const plans = (pass: PlanPass): Propose =>
  function* (scenario) {
    for (const { plan, what } of pass(scenario.faults, scenario))
      yield { scenario: { ...scenario, faults: plan }, what };
  };

const withModels =
  (propose: (scenario: Scenario, models: typeof NO_MODELS) => Iterable<ShrinkCandidate>): Propose =>
  (scenario, { models }) =>
    propose(scenario, models ?? NO_MODELS);

const untilFailure: Propose = (scenario, { failedAt }) => shorterRuns(scenario, failedAt);

/** Creates a pass over independent parts, such as faults. After a success it continues with the next part. */
const continuing = (propose: Propose): Pass => ({ propose: onlySmaller(propose), resumes: true });

/** Creates a pass that returns to its largest simplification after each success, like a bisection. */
const restarting = (propose: Propose): Pass => ({ propose: onlySmaller(propose), resumes: false });

function onlySmaller(propose: Propose): Propose {
  return function* (scenario, context) {
    const defaults = defaultsIn(scenario, context);
    const measure = measureOf(scenario, defaults);
    const models = context.models ?? NO_MODELS;
    const problems = (each: Scenario) =>
      unsentOperations(each, models).length +
      unknownDelayKeys(each, models).length +
      batchProblems(each.nodes, () => undefined).length;
    for (const candidate of propose(scenario, context))
      if (
        isSmaller(metricsOf(candidate.scenario, defaults), measure) &&
        keepsConnections(scenario, candidate.scenario) &&
        problems(candidate.scenario) <= problems(scenario) &&
        contradictionsIn(candidate.scenario) <= contradictionsIn(scenario)
      )
        yield candidate;
  };
}

/**
 * Whether the remaining groups call and reach each other as they did. A counterexample with other paths between them would
 * say nothing about the design.
 */
function keepsConnections(before: Scenario, { nodes }: Scenario): boolean {
  if (nodes === before.nodes) return true;
  const remains = (name: string) => nodes.some((group) => group.name === name);
  const connectionsIn = (groups: readonly NodeGroup[]) =>
    groups
      .filter(({ name }) => remains(name))
      .flatMap((group) => [groupsCalledBy(group), [...reachedFrom(groups, group.name)]])
      .map((names) => names.filter(remains).sort())
      .join(';');
  return connectionsIn(nodes) === connectionsIn(before.nodes);
}

/** This pass is tried only on plans with at most this many faults. */
const FAULTS_MAX = 4;
const STARTS: readonly Instant[] = [200, 300, 400, 600, 1000].map((ms) => ms * MILLISECOND);
/** Factors for the duration of faults. */
const STRETCHES = [1, 5];
/** How long the run continues after the last fault, so that the failure has time to appear. */
const AFTERMATH: Duration = 1000 * MILLISECOND;

/**
 * Shrinks again from the original scenario, with one fault fewer and the other faults moved or lengthened.
 *
 * Earlier shrinking steps may have removed a client or node that is needed to fail with fewer faults. This pass
 * restores those parts, and later passes shrink them again.
 */
function* fromOriginal({ faults }: Scenario, first: Scenario | undefined): Iterable<ShrinkCandidate> {
  if (first === undefined || faults.length < 2 || faults.length > FAULTS_MAX) return;
  const plan = inOrder(faults);
  for (const gone of plan)
    for (const stretch of STRETCHES)
      for (const start of STARTS) {
        const fewer = moved(without(plan, gone), start, stretch, first.duration);
        const end = Math.max(...fewer.map(({ at, duration = 0 }) => at + duration)) + AFTERMATH;
        const scenario = endingAt({ ...first, faults: fewer }, Math.min(first.duration, end));
        if (scenario !== undefined)
          yield { scenario, what: `without ${gone.text}, from the original scenario` };
      }
}

const without = (plan: Plan, gone: Fault): Plan => plan.filter((fault) => fault !== gone);

function moved(plan: Plan, start: Instant, stretch: number, longest: Instant): Plan {
  const by: Duration = start - plan[0]!.at;
  return plan.map(({ at, duration, action }) =>
    withText({ at: at + by, duration: duration && Math.min(duration * stretch, longest), action }),
  );
}

/** Whether the smaller group fails too is a matter of chance, so this pass is tried several times while the case is large. */
const toThreeNodes = restarting(withModels(threeNodes));

const toFailure = restarting((scenario, context) =>
  context.failedAt === undefined ? [] : untilFailure(scenario, context),
);
const toFewerFaults = continuing(plans(fewer));
const toFewerOperations = restarting(fewerOperations);
const anew = restarting((scenario, { first }) => fromOriginal(scenario, first));

/**
 * The shrinking passes, most useful first. The first passes shorten the run or move faults earlier,
 * which makes all later candidates cheaper to run. The remaining passes reduce faults, operations, clients,
 * duration and latencies.
 *
 * They keep the design, except that clients may give up earlier and that a large group may shrink to three nodes.
 */
export const PASSES: readonly Pass[] = [
  toThreeNodes,
  toFailure,
  restarting(singleRun),
  toFewerFaults,
  toThreeNodes,
  restarting(earlier),
  continuing(plans(shrink)),
  toThreeNodes,
  continuing(plans(shorter)),
  toFewerOperations,
  restarting(laterClients),
  restarting(fewerClients),
  restarting(fewerAttempts),
  continuing(betterClocks),
  continuing(betterNetwork),
  restarting(untilFailure),
  continuing(constantLatencies),
  continuing(plans(rounder)),
  restarting(plans(pairs)),
  anew,
];

const once = (pass: Pass): Pass => ({ ...pass, isOnce: true });

/** Any other case with programs begins with these. */
export const COARSE_PASSES: readonly Pass[] = [toFailure, toFewerFaults].map(once);

/** A case with a real server begins with this pass, because each of its operations costs milliseconds. */
export const TO_FIRST_OPERATIONS: Pass = once(restarting(firstOperations));

/**
 * The further passes for such a case. They remove operations before they simplify faults, and never return to the whole
 * workload. Only those that remove something are repeated.
 */
export const REAL_SERVER_PASSES: readonly Pass[] = [
  toFailure,
  toFewerFaults,
  toFewerOperations,
  ...PASSES.filter((pass) => ![anew, toFewerFaults, toFewerOperations].includes(pass)).map(once),
];

/** The passes for an explicit case (see `explicit.ts`). None of them changes the time of an event. */
export const SCHEDULED_PASSES: readonly Pass[] = [
  restarting(untilFailure),
  continuing(constantLatencies),
  continuing(plans(fewer)),
  continuing(plans(shrink)),
  restarting(fewerOperations),
  restarting(fewerAttempts),
  toThreeNodes,
  continuing(betterClocks),
  restarting(plans(pairs)),
];

/** The passes that simplify the design (see `design.ts`). None of them removes a fault. */
export const DESIGN_PASSES: readonly Pass[] = [
  restarting(withModels(fewerNodes)),
  continuing(simplerPolicies),
  continuing(withModels(shrinkServices)),
  continuing(withModels(simplerNodes)),
];

function defaultsIn({ nodes }: Scenario, { models }: ShrinkContext): DefaultsOf {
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
 * @param scope the groups that faults may target; if it is omitted, faults can target only the first node of a group
 */
export function* shrinkPlans(
  plan: Plan,
  scope: Scope & { readonly nodes: Scenario['nodes'] } = { duration: undefined, nodes: [], clients: [] },
): Iterable<Plan> {
  const end = scope.duration ?? FAR;
  const measure = measureOfPlan(plan, end);
  for (const pass of PLAN_PASSES)
    for (const candidate of pass(plan, scope))
      if (
        isSmaller(measureOfPlan(candidate.plan, end), measure) &&
        contradictionsIn({ ...scope, faults: candidate.plan }) === 0
      )
        yield candidate.plan;
}
