/**
 * Sizing: varies one number of a scenario to find the smallest or largest value that meets the bounds.
 *
 * Connects the search (`search.ts`) with the evaluation of a single value (`evaluate.ts`). Every value uses the same seeds.
 */

import { formatCount } from '../../../analysis/format.js';
import type { SizingResult } from '../../../analysis/results/sweep.js';
import { quoted } from '../../../kernel/text.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import { percentNotation } from '../../../language/quantity-format.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Setting } from '../../../scenario/settings.js';
import type { ScenarioFile } from '../../../scenario/source.js';
import { scaleOf } from '../../evaluate/bounds/finding.js';
import { LONGER_RUNS } from '../../evaluate/steadiness/length.js';
import type { StatedQueue } from '../../evaluate/steadiness/station.js';
import { trafficOf } from '../../evaluate/traffic.js';
import { seedsText } from '../../evaluate/until-ci.js';
import { theoryOf } from '../../predict/theory.js';
import { changeOf } from '../../run/constant-load.js';
import type { RunOptions } from '../../run/job.js';
import type { Runner } from '../../run/runs.js';
import { flagsText } from '../../run/seeds.js';
import { seedsOf } from '../../run/simulate.js';
import { collectFinished } from '../../run/variants.js';
import type { Axis } from './axis.js';
import { valuesLeft } from './bracket.js';
import { adviceOnMinimum, identicalNeighbour } from './effect.js';
import type { SizeEvaluation, SizeEvaluatorOptions } from './evaluate.js';
import { createSizeEvaluator } from './evaluate.js';
import { guideOf, isCostly, saturationOf } from './guide.js';
import { type Describe, outcomeOf, type SizingOutcome, type Tried, verdictsOf } from './outcome.js';
import type { Found } from './search.js';
import { bestSoFar, type Goal, type Range, searchSize } from './search.js';
import { isLoad } from './slo.js';
import { survivalNotes } from './surviving.js';
import type { RunValue, Values } from './value-runs.js';
import { createValueRuns } from './value-runs.js';

export interface SizingRequest {
  readonly vary?: string;
  /** The bounds that a value must meet. They are the first expectations of the scenario. */
  readonly slo: readonly string[];
  /** Expectations of the file that are left out, each with the reason. */
  readonly unevaluated?: readonly string[];
  /** Faults that last for the whole run: `crash(api/1)`. `zone` and `region` stand for the loss of any one. */
  readonly surviving?: readonly string[];
  readonly goal?: Goal;
  readonly confidence: number;
  /** The relative precision of the answer. By default, whole numbers are exact and other values are within 1 %. */
  readonly precision?: number;
  /** A metric within this share of its bound may get either verdict. The default is {@link TOLERANCE}. */
  readonly tolerance?: number;
  readonly set?: readonly string[];
  readonly seed?: string;
  readonly runs?: number;
  /** Whether reruns confirm the bottleneck after the search. */
  readonly advice?: boolean;
}

/**
 * A loss that a design must survive: its settings and, if each zone or region is lost in turn, the one that is lost.
 */
export interface Loss {
  readonly fixed: readonly Setting[];
  readonly place?: string;
}

export interface Sized extends Pick<SizingOutcome, 'undecided' | 'interrupted' | 'tried' | 'chosen'> {
  readonly result: SizingResult;
}

/** The definition of a sizing search over a scenario file. */
export interface Sizing extends EffortLimits {
  readonly source: ScenarioFile;
  /** Settings that are the same for all values, including the bounds. */
  readonly fixed: readonly Setting[];
  readonly axis: Axis;
  readonly request: SizingRequest;
  /** Set for a further search after the main one. Its values are not in the result, so an interrupt does not count them. */
  readonly isFollowUp?: true;
}

/** Limits on the effort of a search. */
interface EffortLimits {
  /** Returns the maximum factor by which the runs of a value may be lengthened, given the earlier values. */
  readonly farthest?: (evaluated: SizeEvaluation, tried: readonly Tried[]) => number;
  /** Returns true if the search should stop early. It is called only while no value has failed. */
  readonly isEndless?: (tried: readonly Tried[]) => boolean;
}

/** Default maximum number of runs per value. */
export const RUNS_MAX = 100;
export const TOLERANCE = 0.05;

/** Runs the sizing. Returns `undefined` if it was interrupted before the first value was evaluated. */
export async function runSizing(
  { source, fixed, axis, request, isFollowUp, ...effortLimits }: Sizing,
  runner: Runner,
): Promise<Sized | undefined> {
  const { file } = source;
  const {
    confidence,
    tolerance = TOLERANCE,
    precision = axis.range.whole ? 0 : 0.01,
    slo,
    surviving,
  } = request;
  const base = await source.load(fixed);
  const { name: scenario, question, seed } = base.scenario;
  const seeds = seedsOf(request.seed ?? seed, Math.max(2, request.runs ?? RUNS_MAX));

  const { parameter, describe } = axis;
  const { run, end } = createValueRuns(
    file,
    base,
    (number) => `${parameter.path}=${describe(number).text}`,
    runner,
  );
  const options: SizingOptions = {
    ...effortLimits,
    range: { ...axis.range, precision },
    goal: request.goal,
    isCostApart: !isLoad(parameter.path),
    goalByDefault: parameter.unit === '1/s' ? 'largest' : 'smallest',
    seeds,
    confidence,
    tolerance,
    scenarioAt(number, duration) {
      const longer = duration === undefined ? [] : [{ path: 'duration', value: `${duration / SECOND}s` }];
      return source.loadAgain([...fixed, ...longer, ...axis.settingsAt(number)]).scenario;
    },
    run,
    saturationOf: (value) => saturationOf(parameter, base.scenario, value),
    loadsOf: (at) => theoryOf(at, base.models, []).loads,
    describe,
  };
  const [sized, same] = await findSize(options)
    .then(async (found) => [found, await identicalNeighbour(found, options)] as const)
    .finally(end);
  const { undecided, interrupted, tried, chosen, notes, ...outcome } = sized;
  const after = `interrupted after ${formatCount(outcome.steps.length, 'value')}`;
  if (interrupted && !isFollowUp) runner.report(after);
  if (outcome.steps.length === 0) return undefined;
  const { scenarioAt } = options;
  const advice =
    same !== undefined && adviceOnMinimum(scenarioAt(chosen!.number), scenarioAt(same), base.models);
  const cautions = [
    ...(advice ? [advice] : []),
    ...(interrupted ? [`${after}, before the search finished`] : []),
    ...notes!,
    ...(axis.notes ?? []),
    ...(surviving === undefined || interrupted ? [] : survivalNotes(tried, scenarioAt)),
  ];
  const expected = base.scenario.expect.slice(slo.length).map(({ text }) => text);
  const unevaluated = [...(request.unevaluated ?? []), ...(outcome.unevaluated ?? [])];
  const result: SizingResult = {
    kind: 'sizing',
    scenario,
    question,
    version: runner.version,
    seeds: seeds.slice(0, Math.max(...outcome.steps.map(({ runs }) => runs))),
    file,
    parameter,
    slo: slo.join(' and '),
    ...(expected.length > 0 && { expected }),
    ...(surviving && { surviving }),
    ...(interrupted && { interrupted }),
    confidence,
    tolerance,
    ...outcome,
    ...(same !== undefined && { identicalTo: describe(same).number }),
    ...(unevaluated.length > 0 && { unevaluated }),
    ...(cautions.length > 0 && { notes: cautions }),
    ...trafficOf(base.scenario),
    rerun: rerunOf(file, request, seeds, runner.options),
    files: {},
  };
  return { result, undecided, interrupted, tried, chosen };
}

export interface SizingOptions extends Omit<SizeEvaluatorOptions, 'loads' | 'mayLengthen'>, EffortLimits {
  readonly range: Range;
  /**
   * Whether to find the smallest or the largest value. If `undefined`, the results at both ends of the range decide.
   */
  readonly goal: Goal | undefined;
  /** The goal if both ends give the same result. */
  readonly goalByDefault: Goal;
  /**
   * Builds the scenario for a value, with the bounds as expectations. `duration` overrides a duration that is too
   * short.
   */
  readonly scenarioAt: (number: number, duration?: Duration) => Scenario;
  readonly run: RunValue;
  /** Returns the loads of a scenario's stations, where the scenario states them; see `steadiness.ts`. */
  readonly loadsOf?: (scenario: Scenario) => ReadonlyMap<string, StatedQueue>;
  /** Predicts the value at which the busiest resource saturates. */
  readonly saturationOf?: (tried: Tried) => number | undefined;
  readonly describe: Describe;
}

/** Maximum factor by which runs are lengthened. */
const FARTHEST = 100;
export async function findSize(options: SizingOptions): Promise<SizingOutcome> {
  const { range, goal, goalByDefault, describe } = options;
  const tried: Tried[] = [];
  const search = searchSize(range, goal, goalByDefault, guideOf(tried, options.saturationOf));
  let step = search.next();
  while (step.done !== true) {
    const value = await tryValue(step.value, tried, options);
    if (value === undefined) break;
    tried.push(value);
    const best = bestSoFar(verdictsOf(tried), goal, goalByDefault);
    if (tried.every(({ evaluation }) => evaluation.verdict !== 'fail') && options.isEndless?.(tried))
      step = search.return({ ...best, nextCheaper: null });
    else if (isWithinTolerance(best, tried, options)) step = search.return(best);
    else step = search.next(value.evaluation.verdict);
  }
  const found = step.done === true ? step.value : undefined;
  if (found?.distant !== undefined && !isCostly(tried) && (await isSuspect(found.distant, tried, options))) {
    const value = await tryValue(found.distant, tried, options);
    if (value !== undefined) tried.push(value);
  }
  return outcomeOf(found, tried, describe, options);
}

/**
 * Whether the metrics that decide the search differ by less than the tolerance between the answer and the next cheaper
 * value. A value in between could get either verdict. A search for an exact whole number does not stop early.
 */
function isWithinTolerance(
  { answer, nextCheaper }: Found,
  tried: readonly Tried[],
  { range, tolerance = 0 }: SizingOptions,
): boolean {
  const [met, missed] = [answer, nextCheaper].map(
    (value) => tried.find(({ number }) => number === value)?.evaluation,
  );
  if (met === undefined || missed === undefined || range.precision === 0) return false;
  return missed.reasons.every((reason) => {
    if (reason.kind !== 'expectation') return false;
    const { text, metric } = reason.expectation;
    const value = met.bounds.find((each) => each.text === text)?.metric.value;
    if (metric?.value == null || value == null) return false;
    return (
      Math.abs(metric.value - metric.bound) + Math.abs(value - metric.bound) < tolerance * scaleOf(metric)
    );
  });
}

/** The length of the trial run in `isSuspect`, as a fraction of the time after the warm-up. */
const SAMPLE = 1 / 4;

/**
 * Whether a value that should pass easily violates an expectation in one trial run. Only then is it fully evaluated.
 */
async function isSuspect(
  number: number,
  tried: readonly Tried[],
  { scenarioAt, run, seeds }: SizingOptions,
): Promise<boolean> {
  if (tried.some((each) => each.number === number)) return false;
  const value = { number, tried: tried.length, left: 0 };
  const whole = scenarioAt(number);
  const { warmUp, duration } = whole;
  // If neither load nor faults change during a run, simulating its beginning is enough.
  const scenario = changeOf(whole)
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

function tryValue(
  number: number,
  tried: readonly Tried[],
  options: SizingOptions,
): Promise<Tried | undefined> {
  const left = valuesLeft(bestSoFar(verdictsOf(tried), options.goal, options.goalByDefault), options.range);
  return evaluateValue({ number, tried: tried.length, left: Math.max(0, left - 1) }, tried, options);
}

/** Evaluates a value, with longer runs if these are too short. Returns `undefined` if interrupted. */
export async function evaluateValue(
  value: { readonly number: number } & Values,
  tried: readonly Tried[],
  options: Omit<SizingOptions, 'range' | 'goal' | 'goalByDefault' | 'describe'>,
): Promise<Tried | undefined> {
  const { scenarioAt, run, seeds: all, loadsOf, farthest } = options;
  const { number } = value;
  let scenario = scenarioAt(number);
  const requestedDuration = scenario.duration;
  let longest: Duration | undefined;
  let seeds = all;
  let isForShares = false;
  const mayLengthen = (evaluated: SizeEvaluation) => farthest?.(evaluated, tried) !== 1;
  for (let wanted: Duration = 0; ; ) {
    const { duration } = scenario;
    const evaluator = await run(scenario, seeds, value, (warm) =>
      createSizeEvaluator(warm, { ...options, seeds, loads: loadsOf?.(warm), mayLengthen }),
    );
    if (evaluator === undefined) return undefined;
    const evaluated = evaluator.evaluation();
    const { longerForShares } = evaluated;
    const longer = evaluated.longer ?? longerForShares ?? 0;
    longest ??= requestedDuration * Math.min(FARTHEST, farthest?.(evaluated, tried) ?? FARTHEST);
    // If the search varies the duration itself, the runs cannot be lengthened.
    const isTooLong = longerForShares === undefined && longer > longest;
    if (longer <= wanted || isTooLong)
      return { number, evaluation: evaluated, duration, requestedDuration, isForShares };
    wanted = longer;
    isForShares = longerForShares !== undefined;
    scenario = scenarioAt(number, longer);
    // Slowly settling queues need longer runs, not more operations. Use fewer runs to keep the total time the same.
    if (!isForShares)
      seeds = all.slice(
        0,
        Math.max(LONGER_RUNS, Math.ceil((all.length * requestedDuration) / scenario.duration)),
      );
  }
}

export function rerunOf(
  file: string,
  {
    vary = [],
    slo,
    goal,
    confidence,
    precision,
    tolerance,
    set = [],
    surviving = [],
  }: Omit<SizingRequest, 'vary'> & { readonly vary?: string | readonly string[] },
  seeds: readonly string[],
  { shuffleTies = false }: RunOptions,
): string {
  const args = [
    `foretell size ${quoted(file)}`,
    ...[vary].flat().map((text) => `--vary ${quoted(text)}`),
    ...slo.map((text) => `--slo ${quoted(text)}`),
    ...surviving.map((text) => `--surviving ${quoted(text)}`),
    ...(goal === undefined ? [] : [`--goal ${goal}`]),
    `--confidence ${percentNotation(confidence)}`,
    ...(tolerance === undefined ? [] : [`--tolerance ${percentNotation(tolerance)}`]),
    ...(precision === undefined ? [] : [`--precision ${percentNotation(precision)}`]),
  ];
  return `${args.join(' ')}${seedsText(seeds)}${flagsText({ settings: set, shuffleTies })}`;
}
