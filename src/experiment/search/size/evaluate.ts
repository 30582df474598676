/**
 * Evaluates one candidate value of a search.
 *
 * The verdicts on the bounds are those of `foretell run`. A search adds two things. It checks the cost apart from the
 * other bounds, and it asks for longer runs if these end before the queues reach a steady state.
 */

import type { Metrics } from '../../../analysis/metrics/metrics.js';
import { warningsIn } from '../../../analysis/results/notes.js';
import type { Reason } from '../../../analysis/results/reason.js';
import { isOfInvalidRun, isOfSafety } from '../../../analysis/results/reason-kinds.js';
import type { ExpectationResult, MetricResult } from '../../../analysis/results/result.js';
import type { Verdict } from '../../../analysis/verdict.js';
import { worst } from '../../../analysis/verdict.js';
import type { Duration } from '../../../kernel/time.js';
import { SECOND } from '../../../kernel/time.js';
import { isBounded, isStatistical } from '../../../scenario/expectations/bounded.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isPermanent } from '../../../sim/faults/index.js';
import type { Evaluator, EvaluatorOptions } from '../../evaluate/evaluator.js';
import { createEvaluator } from '../../evaluate/evaluator.js';
import type { FamilyNotes } from '../../evaluate/family-notes.js';
import { trackFamilyNotes } from '../../evaluate/family-notes.js';
import { goodputOf, totalOf } from '../../evaluate/goodput.js';
import { outcomeOf, verdictOfReason } from '../../evaluate/reasons.js';
import { isSteady } from '../../evaluate/statistics/shares.js';
import { LONGER_RUNS } from '../../evaluate/steadiness/length.js';
import { backlogReasons } from '../../evaluate/steadiness/result.js';
import { roundUp } from '../../evaluate/steadiness.js';
import { RUNS_FOR_SPREAD } from '../../evaluate/stopping.js';
import type { RunSummary } from '../../run/summary.js';
import { fingerprintOf } from '../../run/summary.js';
import type { Collector } from '../../run/variants.js';
import { type Busiest, busiest } from './load.js';
import { durationForShares } from './shares.js';

export interface SizeEvaluatorOptions extends Pick<EvaluatorOptions, 'loads' | 'tolerance'> {
  /** All seeds that may be used. */
  readonly seeds: readonly string[];
  /** One-sided confidence of each verdict, 0.5..1. */
  readonly confidence: number;
  /** Whether bounds on cost are reported in `budget` and do not affect the verdict, if there are other bounds. */
  readonly isCostApart?: boolean;
  /** Returns false if runs that are too short will not be lengthened. The value is then given up early. */
  readonly mayLengthen?: (evaluation: SizeEvaluation) => boolean;
}

export type BoundResult = ExpectationResult & { readonly metric: MetricResult };

export interface SizeEvaluation extends Busiest {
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
  /** The nodes that are down for the whole of the last run. */
  readonly downNodes: readonly string[];
  /** The merged metrics of these runs. */
  readonly metrics: Metrics;
  readonly warnings: readonly string[];
  /** Recommended duration, if runs end before queues are in a steady state. */
  readonly longer: Duration | undefined;
  /** Recommended duration, if all runs together have too few operations for a bound on a share. */
  readonly longerForShares: Duration | undefined;
}

export interface SizeEvaluator extends Collector {
  readonly wanted: number;
  evaluation(): SizeEvaluation;
}

/** A safety property, or the trend of a nearly saturated queue, gets this many runs even if the bounds are clear. */
const THOROUGH_RUNS = 5;
const NEARLY_SATURATED = 0.9;

export function createSizeEvaluator(scenario: Scenario, options: SizeEvaluatorOptions): SizeEvaluator {
  const { expect } = scenario;
  const others = expect.filter(({ kind }) => kind !== 'cost');
  const deciding = options.isCostApart && others.some(isBounded) ? others : expect;
  const evaluator = createEvaluator(scenario, { ...options, deciding, runsMax: options.seeds.length });
  const families = trackFamilyNotes(scenario);
  let last: SizeEvaluation | undefined;
  const evaluation = () => (last ??= evaluationOf(scenario, deciding, evaluator, families));
  return {
    evaluation,
    add(outcome) {
      evaluator.add(outcome);
      if (outcome.kind === 'finished') families.add(outcome.summary);
      last = undefined;
    },
    get wanted() {
      const { wanted } = evaluator;
      const done = evaluator.runs.length + evaluator.lost.length;
      if (wanted > done && (done < 2 || longerRuns(scenario, evaluator) === undefined)) return wanted;
      const { verdict, reasons, longer, load } = evaluation();
      if (reasons.some(isOfInvalidRun)) return done;
      if (verdict === 'fail') return wanted;
      if (longer !== undefined)
        return options.mayLengthen?.(evaluation()) === false ? done : Math.max(done, THOROUGH_RUNS);
      const isThorough = !expect.every(isStatistical) || (load ?? 1) >= NEARLY_SATURATED;
      return Math.max(wanted, isThorough ? THOROUGH_RUNS : RUNS_FOR_SPREAD);
    },
  };
}

function evaluationOf(
  scenario: Scenario,
  deciding: readonly Expectation[],
  evaluator: Evaluator,
  families: FamilyNotes,
): SizeEvaluation {
  const { runs, lost, merged, steadiness } = evaluator;
  const goodput = goodputOf(merged, []);
  const offered = totalOf(goodput, 'offered');
  // A load so light that no operation arrived says nothing about the design.
  const isEmpty = runs.length === 0 || (scenario.clients.length > 0 && offered === 0);
  const all = evaluator
    .expectations()
    .map(
      (each): ExpectationResult =>
        isEmpty && each.checked === 0 ? { ...each, verdict: 'inconclusive' } : each,
    );
  const own = all.filter((_, i) => deciding.includes(scenario.expect[i]!));
  const bounds = own.filter(hasMetric);
  const unevaluated = own.filter((each) => !hasMetric(each) && each.verdict === 'inconclusive');
  const isGrowing = steadiness.steadiness.kind === 'growing';
  const growth = isGrowing ? backlogReasons(steadiness.steadiness, scenario) : [];
  const evaluated = own.filter((each) => !unevaluated.includes(each));
  const reasons = outcomeOf(scenario, evaluated, runs, lost, growth).reasons.filter((each) =>
    concernsValue(each, scenario),
  );
  const isInvalid = reasons.some(isOfInvalidRun) && !reasons.some(isOfSafety);
  const verdict = isInvalid ? 'inconclusive' : worst(reasons.map(verdictOfReason));
  const longer = verdict === 'fail' || isInvalid ? undefined : longerRuns(scenario, evaluator);
  const needsSample =
    verdict === 'inconclusive' && !isInvalid && longer === undefined && isSteady(steadiness);
  return {
    verdict: longer === undefined ? verdict : 'inconclusive',
    reasons:
      longer === undefined
        ? reasons
        : [{ kind: 'too short', needs_s: longer < Infinity ? longer / SECOND : null }],
    bounds,
    budget: all.filter(hasMetric).filter((each) => !own.includes(each)),
    unevaluated,
    isGrowing,
    failed: offered === 0 ? 0 : 1 - totalOf(goodput, 'succeeded') / offered,
    runs: runs.length,
    events: runs[0]?.events ?? 0,
    fingerprints: runs.map(fingerprintOf),
    costs: runs.map(({ costs }) => costs),
    downNodes: scenario.faults.flatMap(
      (fault, i) => (keepsDown(fault) && runs.at(-1)?.faults[i]?.nodes) || [],
    ),
    metrics: merged,
    ...busiest(scenario, merged, isGrowing),
    warnings: warningsIn(families.notes()),
    longer,
    longerForShares: needsSample ? durationForShares(bounds, scenario, runs) : undefined,
  };
}

const hasMetric = (result: ExpectationResult): result is BoundResult => result.metric !== undefined;

/** A timed fault may find nothing to hit at some values, and a search makes up for a late warm-up with longer runs. */
const concernsValue = (reason: Reason, { faults }: Scenario): boolean =>
  reason.kind === 'idle fault'
    ? faults.some((fault) => fault.text === reason.fault && isPermanent(fault) && !isOfPlace(fault))
    : reason.kind !== 'warm-up';

/** The duration that each run needs if starting with empty queues distorts the metrics, or `undefined` if it does not. */
function longerRuns(
  { duration, warmUp }: Scenario,
  { runs, steadiness: { spans } }: Evaluator,
): Duration | undefined {
  const span = duration - warmUp;
  if (spans(runs.length).start <= span) return undefined;
  // Uses fewer but longer runs, with the same total duration.
  return roundUp(warmUp + Math.max((runs.length * span) / LONGER_RUNS, spans(LONGER_RUNS).start));
}

/**
 * Whether a fault targets a zone or region. Such a fault may hit nothing, because a small group may have no node there.
 */
const isOfPlace = ({ action }: Scenario['faults'][number]): boolean =>
  action.kind === 'outage' && 'nodes' in action && 'place' in (action.nodes as object);

const keepsDown = (fault: Scenario['faults'][number]): boolean =>
  isPermanent(fault) && ['crash', 'outage', 'pause'].includes(fault.action.kind);
