/**
 * Evaluates the measured period of one candidate value of a search.
 *
 * The verdicts on the bounds are those of `foretell run`. A search checks the cost apart from the other bounds.
 */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { type ResourceMetrics, utilisationOf } from '../../../analysis/metrics/resource.js';
import type { Assumed } from '../../../analysis/results/assumed.js';
import type { Reason } from '../../../analysis/results/reason.js';
import { isOfInvalidRun, isOfSafety } from '../../../analysis/results/reason-kinds.js';
import type { ExpectationResult, MetricResult } from '../../../analysis/results/result.js';
import { mean } from '../../../analysis/stats/interval.js';
import { type Verdict, worst } from '../../../analysis/verdict.js';
import { warningText } from '../../../analysis/warnings.js';
import { put } from '../../../kernel/collect.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import { isBounded, isCorrectness } from '../../../scenario/expectations/bounded.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isPermanent } from '../../../sim/faults/index.js';
import { isListener } from '../../../sim/workload/client-group.js';
import { assumedIn } from '../../explain/assumed-values.js';
import { resourcesOf, utilisationDuring } from '../../explain/utilisation.js';
import { warningsOf } from '../../explain/warnings.js';
import type { Period } from '../../run/constant-load.js';
import { jobPeriodOf } from '../../run/job-period.js';
import { relevantResources } from '../../run/key-classes.js';
import { fingerprintOf, type RunSummary } from '../../run/summary.js';
import { createEvaluator, type Evaluator, type EvaluatorOptions } from '../../verdict/evaluator.js';
import { neverSucceeded } from '../../verdict/failing-clients.js';
import { unmeasuredReasons } from '../../verdict/hazards/index.js';
import { outcomeOf, verdictOfReason } from '../../verdict/reasons.js';
import { goodputOf, totalOf } from '../../verdict/statistics/goodput.js';
import { backlogReasons } from '../../verdict/steadiness/result.js';
import type { Trial } from '../../verdict/trials.js';
import type { Collector } from '../../verdict/variants.js';
import { nearMissWarnings } from './near-misses.js';

export interface SizeEvaluatorOptions extends Pick<EvaluatorOptions, 'loads'> {
  /** All seeds that may be used. */
  readonly seeds: readonly string[];
  /** One-sided confidence of each verdict, 0.5..1. */
  readonly confidence: number;
  /** Whether bounds on cost are reported in `budget` and do not affect the verdict, if there are other bounds. */
  readonly isCostApart?: boolean;
}

export type BoundResult = ExpectationResult & { readonly metric: MetricResult };

export interface SizeEvaluation extends Busiest {
  /** The runs of the measured period. */
  readonly trial: Trial;
  readonly verdict: Verdict;
  readonly reasons: readonly Reason[];
  /** The results of the expectations that have a metric, in the scenario's order. */
  readonly bounds: readonly BoundResult[];
  /** The bounds on cost, if they are checked apart. */
  readonly budget: readonly BoundResult[];
  /** The expectations without a metric that had no verdict. */
  readonly unevaluated: readonly ExpectationResult[];
  readonly isGrowing: boolean;
  /** The share of all operations that did not succeed. */
  readonly failed: number;
  readonly runs: number;
  /** The number of events in the first run. */
  readonly events: number;
  readonly fingerprints: readonly string[];
  /** The bill of each run. */
  readonly costs: readonly RunSummary['costs'][];
  /** The mean number of billed nodes of each group that can change its size. */
  readonly billed: ReadonlyMap<string, number>;
  /** The memory and restarts of each group in each run. */
  readonly pods: NonNullable<RunSummary['pods']>;
  /** The nodes that are down for the whole of the last run. */
  readonly downNodes: readonly string[];
  /** The merged metrics of these runs. */
  readonly metrics: Metrics;
  readonly warnings: readonly string[];
  readonly assumed?: readonly Assumed[];
}

export interface SizeEvaluator extends Collector {
  readonly wanted: number;
  evaluation(): SizeEvaluation;
}

const NO_LOAD = { kind: 'check', explanation: 'no operation arrived in the measured time' } as const;

export function createSizeEvaluator(scenario: Scenario, options: SizeEvaluatorOptions): SizeEvaluator {
  const { expect } = scenario;
  const others = expect.filter(({ kind }) => kind !== 'cost');
  const deciding = options.isCostApart && others.some(isBounded) ? others : expect;
  const evaluator = createEvaluator(scenario, {
    ...options,
    deciding,
    runsMax: options.seeds.length,
    isScreening: true,
  });
  const sizes = new Map<string, number[]>();
  return {
    evaluation: () => ({
      ...evaluationOf(scenario, deciding, evaluator),
      billed: new Map(Array.from(sizes, ([group, byRun]) => [group, mean(byRun)])),
    }),
    add(outcome) {
      evaluator.add(outcome);
      if (outcome.kind !== 'finished') return;
      for (const { group, measured } of outcome.summary.deployments ?? [])
        (sizes.get(group) ?? put(sizes, group, [])).push(
          measured.billed / (scenario.duration - scenario.warmUp),
        );
    },
    get wanted() {
      return evaluator.wanted;
    },
  };
}

/** A value that has failed before a guard stopped its run is decided. */
const withoutNeedlessGuard = (reasons: readonly Reason[]): readonly Reason[] =>
  reasons.some((each) => verdictOfReason(each) === 'fail')
    ? reasons.filter(({ kind }) => kind !== 'guard')
    : reasons;

export function evaluationOf(
  scenario: Scenario,
  deciding: readonly Expectation[],
  evaluator: Evaluator,
): Omit<SizeEvaluation, 'billed'> {
  const { runs, lost, merged, steadiness } = evaluator;
  const goodput = goodputOf(merged, []);
  const offered = totalOf(goodput, 'offered');
  // A load so light that no operation arrived says nothing about the design. Sessions that only listen never send any.
  const isEmpty = runs.length === 0 || (!scenario.clients.every(isListener) && offered === 0);
  const all = evaluator
    .expectations()
    .map(
      (each): ExpectationResult =>
        isEmpty && each.checked === 0 ? { ...each, verdict: 'inconclusive', reason: NO_LOAD } : each,
    );
  const own = all.filter((_, i) => deciding.includes(scenario.expect[i]!));
  const bounds = own.filter(hasMetric);
  // The value under test decides performance, so an open question about performance leaves the value undecided.
  const isOpen = (each: ExpectationResult) =>
    each.checked > 0 && !isCorrectness(scenario.expect[all.indexOf(each)]!);
  const unevaluated = own.filter(
    (each) => !hasMetric(each) && each.verdict === 'inconclusive' && !isOpen(each),
  );
  const isGrowing = steadiness.steadiness.kind === 'growing';
  const growth = isGrowing ? backlogReasons(steadiness.steadiness) : [];
  const evaluated = own.filter((each) => !unevaluated.includes(each));
  // A violated bound or a growing backlog says more about a value than the lack of successes that goes with it.
  const isExplained =
    isGrowing || runs.some(({ isAtGuard }) => isAtGuard) || own.some(({ verdict }) => verdict === 'fail');
  const others = isExplained
    ? growth
    : [...neverSucceeded(scenario, all, merged), ...unmeasuredReasons(scenario, merged)];
  const found = outcomeOf(scenario, evaluated, runs, lost, others).reasons;
  const reasons = withoutNeedlessGuard(found.filter((each) => concernsValue(each, scenario)));
  const isInvalid = reasons.some(isOfInvalidRun) && !reasons.some(isOfSafety);
  const verdict = isInvalid ? 'inconclusive' : worst(reasons.map(verdictOfReason));
  return {
    trial: { scenario, evaluator },
    verdict,
    reasons,
    bounds,
    budget: all.filter(hasMetric).filter((each) => !own.includes(each)),
    unevaluated,
    isGrowing,
    failed: offered === 0 ? 0 : 1 - totalOf(goodput, 'succeeded') / offered,
    runs: runs.length,
    events: runs[0]?.events ?? 0,
    fingerprints: runs.map(fingerprintOf),
    costs: runs.map(({ costs }) => costs),
    pods: runs.flatMap(({ pods = [] }) => pods),
    downNodes: scenario.faults.flatMap(
      (fault, i) => (keepsDown(fault) && runs.at(-1)?.faults[i]?.nodes) || [],
    ),
    metrics: merged,
    ...assumedIn(scenario, runs),
    ...busiest(scenario, merged, isGrowing, jobPeriodOf(runs)),
    warnings: [
      ...warningsOf(scenario, evaluator).map(warningText),
      ...nearMissWarnings(scenario, evaluator),
      ...idleFaultWarnings(found, scenario),
    ],
  };
}

export const hasMetric = (result: ExpectationResult): result is BoundResult => result.metric !== undefined;

/** A timed fault may find nothing to hit at some values, and a late warm-up leaves its bounds open anyway. */
export const concernsValue = (reason: Reason, { faults }: Scenario): boolean =>
  reason.kind === 'idle fault'
    ? faults.some((fault) => fault.text === reason.fault && isPermanent(fault) && !isOfPlace(fault))
    : reason.kind !== 'warm-up';

const idleFaultWarnings = (reasons: readonly Reason[], { faults }: Scenario): readonly string[] =>
  reasons.flatMap((each) =>
    each.kind === 'idle fault' && faults.some((fault) => fault.text === each.fault && !isPermanent(fault))
      ? `The fault "${each.fault}" affected nothing in some runs of this design, which foretell run reports as a failure`
      : [],
  );

/**
 * Whether a fault targets a zone or region. Such a fault may hit nothing, because a small group may have no node there.
 */
const isOfPlace = ({ action }: Scenario['faults'][number]): boolean =>
  action.kind === 'outage' && 'nodes' in action && 'place' in (action.nodes as object);

const keepsDown = (fault: Scenario['faults'][number]): boolean =>
  isPermanent(fault) && ['crash', 'outage', 'pause'].includes(fault.action.kind);

interface Busiest {
  /** Offered load of the busiest resource, relative to its capacity, or `null` if no resource is limited. */
  readonly load: number | null;
  /** The resources that are about as busy as any, the one with the highest load first. */
  readonly busiest: readonly Pick<ResourceMetrics, 'group' | 'name' | 'capacity'>[];
  /** The period of a job that a fault starts. A resource that the job uses has the load of that period. */
  readonly job?: Period | undefined;
}

/** Resources that wait for each other saturate together. Their utilisations are within this ratio. */
const ALIKE = 0.95;

/** The load includes rejected work and work that waits in a growing backlog, even if that backlog is upstream. */
function busiest(scenario: Scenario, metrics: Metrics, growing: boolean, job: Period | undefined): Busiest {
  const all = relevantResources(scenario, metrics);
  const loadOf = (resource: ResourceMetrics): number => {
    const { group, offered, completed, rejected } = resource;
    const own = completed > 0 && (growing || rejected > 0) ? offered / completed : 1;
    const inFront = (growing ? all : [])
      .filter((each) => each.completed > 0 && reachedFrom(scenario.nodes, each.group).has(group))
      .map((each) => (each.offered - each.rejected) / each.completed);
    return (
      (utilisationDuring(job, resource, metrics) ?? utilisationOf(resource)!) * Math.max(1, own, ...inFront)
    );
  };
  const found = resourcesOf(scenario, metrics, [], undefined, false, job)
    .filter(({ isMemory }) => !isMemory)
    .filter(({ utilisation }, _, [first]) => utilisation >= ALIKE * first!.utilisation)
    .map(({ group, resource }) => all.find((each) => each.group === group && each.name === resource)!)
    .sort((a, b) => loadOf(b) - loadOf(a));
  return { load: found[0] ? loadOf(found[0]) : null, busiest: found, job };
}
