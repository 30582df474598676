/** Connects the search (`search.ts`) with the evaluation of single values (`evaluate.ts`). All use the same seeds. */

import { isOfInvalidRun, isPending } from '../../../analysis/results/reason-kinds.js';
import { SATURATED } from '../../../analysis/results/subject.js';
import type { Duration } from '../../../kernel/time.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { timeSettings, withTimes } from '../../../scenario/timing.js';
import { requestsOf } from '../../../sim/pods/resources.js';
import { scaleOf } from '../../evaluate/bounds/finding.js';
import { SEEDS } from '../../evaluate/budget.js';
import { LONGER_RUNS } from '../../evaluate/steadiness/length.js';
import type { StatedQueue } from '../../evaluate/steadiness/station.js';
import { usedBy } from '../../explain/interventions/score.js';
import { changeOf } from '../../run/constant-load.js';
import { continuing } from '../../run/earlier.js';
import type { RunOutcome } from '../../run/job.js';
import { needsPilots } from '../../run/warm-up.js';
import { hasOpenTimes } from '../../verdict/horizon.js';
import { collectFinished } from '../../verdict/variants.js';
import { type Decide, decideValue, isProvisional, needsTime } from './decide.js';
import { createSizeEvaluator, type SizeEvaluation, type SizeEvaluatorOptions } from './evaluate.js';
import { guideOf, isCostly } from './guide.js';
import {
  type Describe,
  likelyVerdict,
  outcomeOf,
  type SizingOutcome,
  type TestedValue,
  verdictsOf,
} from './outcome.js';
import {
  bestSoFar,
  cheapestFirst,
  type Found,
  type Goal,
  type Range,
  resumeSearch,
  searchSize,
  valueBetween,
} from './search.js';
import type { Position, RunValue } from './value-runs.js';

/** Limits on the effort of a search. */
export interface EffortLimits {
  /** Returns the maximum factor by which the runs of a value may be lengthened, given the earlier values. */
  readonly farthest?: (evaluated: SizeEvaluation, tried: readonly TestedValue[]) => number;
  /** Returns true if further values should get few runs of their original length, and a wider bracket suffices. */
  readonly isSpent?: (tried: readonly TestedValue[]) => boolean;
  /** Returns true if the search should stop early. It is called only while no value has failed. */
  readonly isEndless?: (tried: readonly TestedValue[]) => boolean;
}

export interface SizingOptions extends Omit<SizeEvaluatorOptions, 'loads' | 'mayLengthen'>, EffortLimits {
  readonly range: Range;
  /** The precision once every value needs the runs beyond its measured period. */
  readonly precisionIfMisled?: number;
  /**
   * Whether to find the smallest or the largest value. If `undefined`, the results at both ends of the range decide.
   */
  readonly goal: Goal | undefined;
  /** The goal if both ends give the same result. */
  readonly goalByDefault: Goal;
  /** Builds the scenario for a value, with the bounds as expectations. */
  readonly scenarioAt: (number: number) => Scenario;
  readonly run: RunValue;
  /** Without it, the verdicts of the measured period are final. */
  readonly decide?: Decide;
  /** Returns the loads of a scenario's stations, where the scenario states them; see `steadiness.ts`. */
  readonly loadsOf?: (scenario: Scenario) => ReadonlyMap<string, StatedQueue>;
  /** Predicts the value at which the busiest resource saturates. */
  readonly saturationOf?: (tried: TestedValue) => number | undefined;
  readonly describe: Describe;
  /** Called for each value that passes. It may throw to end the search. */
  readonly onPass?: (value: TestedValue) => void;
}

/** Maximum factor by which runs are lengthened. */
const FARTHEST = 100;
export async function findSize(options: SizingOptions): Promise<SizingOutcome> {
  const { range, goal, goalByDefault, describe } = options;
  const tried: TestedValue[] = [];
  const guide = guideOf(tried, options.saturationOf);
  const first = await follow(searchSize(range, goal, goalByDefault, guide), tried, options, 'scout');
  const found = first && (await confirmEnds(first, tried, options));
  if (found?.distant !== undefined && !isCostly(tried) && (await isSuspect(found.distant, tried, options))) {
    const value = await evaluateValue({ number: found.distant, tried: tried.length }, tried, options);
    if (value !== undefined) tried.push(value);
  }
  // A scouted value is reported only if its runs suffice for a verdict, and must not become an unconfirmed answer.
  const isReported = ({ leaning, evaluation }: TestedValue) =>
    leaning === undefined ||
    (leaning === evaluation.verdict &&
      (found !== undefined || leaning === 'fail') &&
      hasConfidence(evaluation));
  return outcomeOf(found, tried.filter(isReported), describe, options);
}

/**
 * Decides the values on which the result rests, and resumes the search if a verdict changes. Once the measured period
 * has misled the search, every further value is decided at once.
 */
async function confirmEnds(
  first: Found,
  tried: TestedValue[],
  options: SizingOptions,
): Promise<Found | undefined> {
  let { range } = options;
  const { goal } = first;
  const guide = guideOf(tried, options.saturationOf);
  let found: Found | undefined = first;
  let depth: Depth = 'measure';
  while (found !== undefined) {
    const end = openEnd(found, tried);
    const number = end?.number ?? nearerFailure(found, tried, range);
    if (number === undefined) break;
    const measured =
      end && !end.isScouted ? end : await evaluateValue({ number, tried: tried.length }, tried, options);
    const value = measured && (await decideValue(measured, options));
    if (measured === undefined || value === undefined) return undefined;
    const { verdict } = value.evaluation;
    if (verdict === 'pass') options.onPass?.(value);
    tried[end ? tried.indexOf(end) : tried.length] = marked(value, options);
    if ((verdict === 'pass') !== (likelyVerdict(measured) === 'pass')) {
      depth = 'decide';
      range = { ...range, precision: options.precisionIfMisled ?? range.precision };
      // The other passes rest on the same period, so they say nothing either.
      if (verdict !== 'pass')
        tried.splice(0, Infinity, ...tried.filter((each) => each.followUp || likelyVerdict(each) !== 'pass'));
    }
    if (verdict !== (end ? likelyVerdict(end) : 'fail'))
      found = await follow(
        resumeSearch(range, goal, verdictsOf(tried), number, guide),
        tried,
        { ...options, range, goal },
        depth,
      );
  }
  return found;
}

/** How thoroughly a value is tested: with a few runs if they are large, with all its runs, or as `foretell run` does. */
type Depth = 'scout' | 'measure' | 'decide';

/** One run of a system that changes over time has no interval. */
const hasConfidence = ({ runs, isGrowing, bounds }: SizeEvaluation): boolean =>
  runs > 1 || isGrowing || bounds.some(({ metric }) => metric.ciLow !== null);

/** Tries the values that a search yields, and adds them to `tried`. Returns `undefined` if it is interrupted. */
async function follow(
  search: ReturnType<typeof searchSize>,
  tried: TestedValue[],
  options: SizingOptions,
  depth: Depth,
): Promise<Found | undefined> {
  for (let step = search.next(); ; step = search.next(verdictsOf(tried).at(-1)!.verdict)) {
    if (step.done === true) return step.value;
    const verdicts = verdictsOf(tried);
    const best = bestSoFar(verdicts, options.goal, options.goalByDefault);
    if (tried.length > 0 && verdicts.every(({ verdict }) => verdict !== 'fail') && options.isEndless?.(tried))
      return { ...best, nextCheaper: null };
    if (isWithinTolerance(best, tried, options) || isBlurred(best, tried, options)) return best;
    const position = { number: step.value, tried: tried.length };
    const scouted = depth === 'scout' && isCostly(tried) ? await scoutValue(position, options) : undefined;
    const measured = scouted ?? (await evaluateValue(position, tried, options));
    const value = measured && depth === 'decide' ? await decideValue(measured, options, true) : measured;
    if (value === undefined) return undefined;
    if (likelyVerdict(value) === 'pass') options.onPass?.(value);
    tried.push(marked(value, options));
  }
}

/** Marks a value whose nodes stay pending, if it requests more of the machines than the start of the range does. */
function marked(value: TestedValue, { scenarioAt, range, goal }: SizingOptions): TestedValue {
  if (goal === 'largest' || !value.evaluation.reasons.some(isPending)) return value;
  const requestedAt = (number: number) =>
    scenarioAt(number)
      .nodes.filter(({ lifecycle }) => lifecycle?.machines !== undefined)
      .flatMap((group) => [group.count, requestsOf(group).cpu ?? 0, requestsOf(group).memory ?? 0]);
  const least = requestedAt(range.from);
  return requestedAt(value.number).some((each, i) => each > least[i]!)
    ? { ...value, isTooLarge: true }
    : value;
}

/** A value on which the result rests, and whose verdict is not final. */
function openEnd(
  { goal, answer, nextCheaper }: Found,
  tried: readonly TestedValue[],
): TestedValue | undefined {
  const sorted = cheapestFirst(goal, verdictsOf(tried));
  const cheaper =
    answer === null
      ? sorted
      : sorted.slice(
          0,
          sorted.findIndex(({ number }) => number === answer),
        );
  const nearestFailure = cheaper.findLast(({ verdict }) => verdict === 'fail')?.number;
  return [answer, nextCheaper ?? cheaper.at(-1)?.number, nearestFailure]
    .map((value) => tried.find(({ number }) => number === value))
    .find((each) => each && (each.leaning !== undefined || isProvisional(each)));
}

/** The nearest failure is located to within this share, even if the values before it are inconclusive. */
const FAILURE_PRECISION = 0.2;

/** A load between the inconclusive ones and a distant failure. Without it, the result would not show where the limit is. */
function nearerFailure(
  { goal, answer }: Found,
  tried: readonly TestedValue[],
  { whole, precision, near }: Range,
): number | undefined {
  if (answer === null || goal !== 'largest' || near === undefined) return undefined;
  const above = cheapestFirst('smallest', verdictsOf(tried)).filter(({ number }) => number > answer);
  const at = above.findIndex(({ verdict }) => verdict === 'fail');
  return at < 1
    ? undefined
    : valueBetween(
        { whole, precision: Math.max(precision, FAILURE_PRECISION) },
        above[at - 1]!.number,
        above[at]!.number,
      );
}

/** A blurred boundary is located to within this multiple of the precision. */
const BLURRED_GAP = 2.2;
/** A coarser precision is relaxed no further than this one. */
const RELAXED_MAX = 0.03;
/** The same multiple, and the runs of a value, once the budget is spent. */
const SPENT = { gap: 4, runs: 6 };

/** Whether large runs have come close to an inconclusive value or to saturation, where each value takes the most runs. */
function isBlurred(
  { answer, nextCheaper }: Found,
  tried: readonly TestedValue[],
  { range, isSpent }: SizingOptions,
): boolean {
  const verdicts = verdictsOf(tried);
  if (
    answer === null ||
    nextCheaper === null ||
    !isCostly(tried) ||
    verdicts.every(({ verdict }) => verdict !== 'fail')
  )
    return false;
  const precision = Math.min(range.precision, RELAXED_MAX);
  if (isSpent?.(tried)) return Math.abs(nextCheaper - answer) <= SPENT.gap * precision * answer;
  const isUndecided = verdicts.find(({ number }) => number === nextCheaper)!.verdict === 'inconclusive';
  const [passed, failed] = [answer, nextCheaper].map(
    (value) => tried.find(({ number }) => number === value)!.evaluation.load ?? 0,
  );
  return (
    Math.abs(nextCheaper - answer) <= BLURRED_GAP * precision * answer &&
    (isUndecided || (passed! >= SATURATED && failed! >= 1))
  );
}

/**
 * Whether the metrics that decide the search differ by less than the tolerance between the answer and the next cheaper
 * value. A value in between could get either verdict. A search for an exact whole number does not stop early.
 */
function isWithinTolerance(
  { answer, nextCheaper }: Found,
  tried: readonly TestedValue[],
  { range, tolerance = 0 }: SizingOptions,
): boolean {
  const [met, missed] = [answer, nextCheaper].map(
    (value) => tried.find(({ number }) => number === value)?.evaluation,
  );
  if (met === undefined || missed === undefined || range.precision === 0) return false;

  return (
    missed.reasons.length > 0 &&
    missed.reasons.every((reason) => {
      if (reason.kind !== 'expectation') return false;
      const { text, metric } = reason.expectation;
      const value = met.bounds.find((each) => each.text === text)?.metric.value;
      if (metric?.value == null || value == null) return false;
      return (
        Math.abs(metric.value - metric.bound) + Math.abs(value - metric.bound) < tolerance * scaleOf(metric)
      );
    })
  );
}

/** The length of the trial run in `isSuspect`, as a fraction of the time after the warm-up. */
const SAMPLE = 1 / 4;

/**
 * Whether a value that should pass easily violates an expectation in one trial run. Only then is it fully evaluated.
 */
async function isSuspect(
  number: number,
  tried: readonly TestedValue[],
  { scenarioAt, run, seeds }: SizingOptions,
): Promise<boolean> {
  if (tried.some((each) => each.number === number)) return false;
  const value = { number, tried: tried.length };
  const whole = scenarioAt(number);
  const { warmUp, duration } = whole;
  // If neither load nor faults change during a run, simulating its beginning is enough.
  const scenario =
    changeOf(whole) || hasOpenTimes(whole)
      ? whole
      : { ...whole, duration: Math.ceil(warmUp + SAMPLE * (duration - warmUp)) };
  const trial = await run(scenario, seeds.slice(0, 1), value, () =>
    collectFinished(
      ({ summary: { evaluations, violations } }) =>
        violations.length > 0 || evaluations.some(({ verdict }) => verdict === 'fail'),
    ),
  );
  return trial?.values[0] === true;
}

/** Evaluates a value, with longer runs if these are too short. Returns `undefined` if interrupted. */
export async function evaluateValue(
  value: Position,
  tried: readonly TestedValue[],
  options: Omit<SizingOptions, 'range' | 'goal' | 'goalByDefault' | 'describe'>,
): Promise<TestedValue | undefined> {
  const { scenarioAt, run, loadsOf } = options;
  const isSpent = options.isSpent?.(tried) === true;
  const all = isSpent ? options.seeds.slice(0, SPENT.runs) : options.seeds;
  const farthest = isSpent ? () => 1 : options.farthest;
  const { number } = value;
  const stated = scenarioAt(number);
  let scenario = stated;
  let requestedDuration: number | undefined;
  let longest: Duration | undefined;
  let seeds = all;
  let isForShares = false;
  const mayLengthen = (evaluated: SizeEvaluation) => farthest?.(evaluated, tried) !== 1;
  for (let wanted: Duration = 0; ; ) {
    const evaluator = await run(scenario, seeds, value, (warm) =>
      createSizeEvaluator(warm, { ...options, seeds, loads: loadsOf?.(warm), mayLengthen }),
    );
    if (evaluator === undefined) return undefined;
    const evaluated = evaluator.evaluation();
    const { longerForShares, trial } = evaluated;
    const { duration } = trial.scenario;
    requestedDuration ??= duration;
    const longer: number = evaluated.longer ?? longerForShares ?? 0;
    longest ??= requestedDuration * Math.min(FARTHEST, farthest?.(evaluated, tried) ?? FARTHEST);
    const isTooLong = longerForShares === undefined && longer > longest;
    if (longer <= wanted || isTooLong) {
      const times =
        scenario === stated ? [] : timeSettings(stated, withTimes(scenario, {}, { isChosen: undefined }));
      const leaning = lacksOnlyTime(evaluated) && { leaning: 'pass' as const };
      return {
        number,
        evaluation: evaluated,
        stated: scenario,
        times,
        duration,
        requestedDuration,
        isForShares,
        ...leaning,
      };
    }
    wanted = longer;
    isForShares = longerForShares !== undefined;
    scenario = withTimes(hasOpenTimes(stated) ? trial.scenario : stated, { duration: longer });
    scenario = continuing(trial, scenario);
    // Slowly settling queues need longer runs, not more operations. Use fewer runs to keep the total time the same.
    if (!isForShares)
      seeds = all.slice(
        0,
        Math.max(LONGER_RUNS, Math.ceil((all.length * requestedDuration) / scenario.duration)),
      );
  }
}

/** Whether the bounds hold so far, and only longer runs are missing for a pass. Just the answer gets those. */
const lacksOnlyTime = (evaluation: SizeEvaluation): boolean =>
  evaluation.verdict === 'inconclusive' &&
  evaluation.longer === undefined &&
  evaluation.reasons.every((each) => needsTime(each, evaluation.trial)) &&
  (usedIn(evaluation) ?? Infinity) <= 1;

/** One run suffices if the tightest metric uses less or more of its bound than this. */
const UNCLEAR = { from: 0.95, to: 1.1 };

/**
 * Finds out with one run, or with a few, on which side of the bounds a value probably lies.
 *
 * Most values of a search only lead to the next one. If runs are large, only the answer and the next cheaper value
 * therefore get all the runs that a verdict needs.
 *
 * Returns `undefined` if it is interrupted, or if the value needs a full evaluation.
 */
async function scoutValue(
  value: Position,
  options: SizeEvaluatorOptions & {
    scenarioAt(number: number): Scenario;
    readonly run: RunValue;
    loadsOf?(scenario: Scenario): SizeEvaluatorOptions['loads'];
  },
): Promise<TestedValue | undefined> {
  const { scenarioAt, run, seeds, loadsOf } = options;
  const scenario = scenarioAt(value.number);
  // Pilot runs must reach their end.
  const variant = { ...scenario, stopsIfHopeless: !needsPilots(scenario) && !hasOpenTimes(scenario) };
  const evaluator = await run(variant, seeds.slice(0, SEEDS.min), value, (warm) => {
    const { add, evaluation } = createSizeEvaluator(warm, { ...options, loads: loadsOf?.(warm) });
    let wanted = 1;
    return {
      evaluation,
      add(outcome: RunOutcome) {
        add(outcome);
        const used = usedIn(evaluation());
        if (used === undefined || (used > UNCLEAR.from && used < UNCLEAR.to)) wanted = SEEDS.min;
      },
      get wanted() {
        return wanted;
      },
    };
  });
  const evaluation = evaluator?.evaluation();
  const used = evaluation && usedIn(evaluation);
  if (evaluation === undefined || used === undefined) return undefined;
  const { duration } = evaluation.trial.scenario;
  return {
    number: value.number,
    evaluation,
    duration,
    requestedDuration: duration,
    stated: scenario,
    times: [],
    isScouted: true,
    leaning: used <= 1 ? 'pass' : 'fail',
  };
}

/** The share of its bound that the tightest metric uses, or `undefined` if the runs do not show it. */
function usedIn({ verdict, reasons, bounds, load }: SizeEvaluation): number | undefined {
  if (verdict === 'fail' || reasons.some(isOfInvalidRun)) return Infinity;
  if (bounds.some(({ metric }) => metric.missing === 'too few')) return undefined;
  const used = Math.max(0, ...bounds.map(usedBy));
  // A saturated queue can meet a bound for the length of a run.
  return used <= 1 && (load ?? 0) >= SATURATED ? undefined : used;
}
