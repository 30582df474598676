/**
 * Sizing: varies one number of a scenario to find the smallest or largest value that meets the bounds.
 *
 * Connects the search (`search.ts`) with the evaluation of a single value (`evaluate.ts`). Every value uses the same seeds.
 */

import { formatCount } from '../../../analysis/format.js';
import type { SizingResult } from '../../../analysis/results/sweep.js';
import { quoted } from '../../../kernel/text.js';
import { UsageError } from '../../../kernel/thrown.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import { percentNotation } from '../../../language/quantity-format.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Setting } from '../../../scenario/settings.js';
import type { ScenarioFile } from '../../../scenario/source.js';
import { LONGER_RUNS } from '../../evaluate/steadiness/length.js';
import type { StatedQueue } from '../../evaluate/steadiness/station.js';
import { trafficOf } from '../../evaluate/traffic.js';
import { seedsText } from '../../evaluate/until-ci.js';
import { theoryOf } from '../../predict/theory.js';
import { changeOf } from '../../run/constant-load.js';
import type { Point, RunOptions, RunOutcome } from '../../run/job.js';
import type { Runner } from '../../run/runs.js';
import { flagsText } from '../../run/seeds.js';
import { seedsOf } from '../../run/simulate.js';
import { withWarmUp } from '../../run/warm-up.js';
import type { Axis } from './axis.js';
import { createBatches, type Values } from './batches.js';
import { valuesLeft } from './bracket.js';
import { adviceOnMinimum, identicalNeighbour } from './effect.js';
import { createSizeEvaluator, type EvaluatorOptions, runsToPass, type SizeEvaluation } from './evaluate.js';
import { type Describe, outcomeOf, type SizingOutcome, type Tried, verdictsOf } from './outcome.js';
import { saturationOf } from './saturation.js';
import { bestSoFar, type Goal, type Range, searchSize } from './search.js';
import { isLoad } from './slo.js';
import { survivalNotes } from './surviving.js';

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
  readonly set?: readonly string[];
  readonly seed?: string;
  readonly runs?: number;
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

/** Runs the sizing. Returns `undefined` if it was interrupted before the first value was evaluated. */
export async function runSizing(
  { source, fixed, axis, request, isFollowUp, ...effortLimits }: Sizing,
  runner: Runner,
): Promise<Sized | undefined> {
  const { file } = source;
  const { confidence, precision = axis.range.whole ? 0 : 0.01, slo, surviving } = request;
  const base = await source.load(fixed);
  const { name: scenario, question, seed } = base.scenario;
  const seeds = seedsOf(request.seed ?? seed, Math.max(2, request.runs ?? RUNS_MAX));
  requireEnoughRuns(base.scenario, seeds.length, request);
  const { parameter, describe } = axis;
  const batches = createBatches(file, runner);
  const options: SizingOptions = {
    ...effortLimits,
    range: { ...axis.range, precision },
    goal: request.goal,
    isCostApart: !isLoad(parameter.path),
    goalByDefault: parameter.unit === '1/s' ? 'largest' : 'smallest',
    seeds,
    confidence,
    scenarioAt(number, duration) {
      const longer = duration === undefined ? [] : [{ path: 'duration', value: `${duration / SECOND}s` }];
      const settings = [...fixed, ...longer, ...axis.settingsAt(number)];
      return withWarmUp(source.loadAgain(settings).scenario, base.models, seeds);
    },
    runsOf(at, own, { number, ...values }) {
      const point: Point = {
        ...base,
        scenario: at,
        name: `${file}: ${parameter.path}=${describe(number).text}`,
      };
      return batches.runsOf(point, own, values);
    },
    saturationOf: (value) => saturationOf(parameter, base.scenario, value),
    loadsOf: (at) => theoryOf(at, base.models, []).loads,
    describe,
  };
  const [sized, same] = await findSize(options)
    .then(async (found) => [found, await identicalNeighbour(found, options)] as const)
    .finally(batches.end);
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

/** Throws {@link UsageError} if there are too few runs to pass a percentile bound even when no operation exceeds it. */
export function requireEnoughRuns(
  { expect }: Pick<Scenario, 'expect'>,
  runs: number,
  { confidence, slo }: Pick<SizingRequest, 'confidence' | 'slo'>,
): void {
  const percentile = expect.find(
    (each) => (each.kind === 'bound' || each.kind === 'measured') && each.metric.kind === 'quantile',
  );
  const needed = runsToPass(confidence, runs);
  if (percentile === undefined || needed === runs) return;
  const origin =
    expect.indexOf(percentile) < slo.length
      ? ''
      : '. That bound is under expect in the file, and --slo adds to those expectations. To drop them, use --set "expect=[]"';
  throw new UsageError(
    `${formatCount(runs, 'run')} per value are too few to show ${percentile.text} with ${percentNotation(confidence)} confidence, even if no operation exceeds the bound. Use --runs ${needed} or more${origin}`,
  );
}

export interface SizingOptions extends Omit<EvaluatorOptions, 'loads'>, EffortLimits {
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
  /** Runs the scenario with the seeds in order, and stops early if interrupted. */
  readonly runsOf: (
    scenario: Scenario,
    seeds: readonly string[],
    value: { readonly number: number } & Values,
  ) => AsyncIterable<RunOutcome>;
  /** Returns the loads of a scenario's stations, where the scenario states them; see `steadiness.ts`. */
  readonly loadsOf?: (scenario: Scenario) => ReadonlyMap<string, StatedQueue>;
  /** Predicts the value at which the bottleneck saturates. */
  readonly saturationOf?: (tried: Tried) => number | undefined;
  readonly describe: Describe;
}

/** Maximum factor by which runs are lengthened. */
const FARTHEST = 100;
/** After this many runs, a value is given up if its runs are too short and may not be lengthened. */
const RUNS_FOR_LOAD = 2;

export async function findSize(options: SizingOptions): Promise<SizingOutcome> {
  const { range, goal, goalByDefault, describe } = options;
  const tried: Tried[] = [];
  const search = searchSize(range, goal, goalByDefault, (value) =>
    options.saturationOf?.(tried.find(({ number }) => number === value)!),
  );
  let step = search.next();
  while (step.done !== true) {
    const value = await tryValue(step.value, tried, options);
    if (value === undefined) break;
    tried.push(value);
    if (
      tried.every(({ evaluation: evaluated }) => evaluated.verdict !== 'fail') &&
      options.isEndless?.(tried)
    ) {
      const answer =
        tried.findLast(({ evaluation: evaluated }) => evaluated.verdict === 'pass')?.number ?? null;
      step = search.return({ goal: goal ?? goalByDefault, answer, nextCheaper: null });
    } else step = search.next(value.evaluation.verdict);
  }
  const found = step.done === true ? step.value : undefined;
  if (found?.distant !== undefined && (await isSuspect(found.distant, tried, options))) {
    const value = await tryValue(found.distant, tried, options);
    if (value !== undefined) tried.push(value);
  }
  return outcomeOf(found, tried, describe, options);
}

/** The length of the trial run in `isSuspect`, as a fraction of the time after the warm-up. */
const SAMPLE = 1 / 4;

/**
 * Whether a value that should pass easily violates an expectation in one trial run. Only then is it fully evaluated.
 */
async function isSuspect(
  number: number,
  tried: readonly Tried[],
  { scenarioAt, runsOf, seeds }: SizingOptions,
): Promise<boolean> {
  if (tried.some((each) => each.number === number)) return false;
  const value = { number, tried: tried.length, left: 0 };
  const whole = scenarioAt(number);
  const { warmUp, duration } = whole;
  // If neither load nor faults change during a run, simulating its beginning is enough.
  const scenario = changeOf(whole)
    ? whole
    : { ...whole, duration: Math.ceil(warmUp + SAMPLE * (duration - warmUp)) };
  for await (const outcome of runsOf(scenario, seeds.slice(0, 1), value))
    if (outcome.kind === 'finished') {
      const { evaluations, violations } = outcome.summary;
      return violations.length > 0 || evaluations.some(({ verdict }) => verdict === 'fail');
    }
  return false;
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
  const { scenarioAt, runsOf, seeds: all, confidence, loadsOf = () => new Map(), farthest } = options;
  const { isCostApart = false } = options;
  const { number } = value;
  let scenario = scenarioAt(number);
  const requestedDuration = scenario.duration;
  let longest: Duration | undefined;
  let seeds = all;
  let isForShares = false;
  const isOutOfReach = (evaluated: SizeEvaluation) =>
    evaluated.longer !== undefined && farthest?.(evaluated, tried) === 1;
  for (let wanted: Duration = 0; ; ) {
    const { duration } = scenario;
    const evaluate = createSizeEvaluator(scenario, {
      seeds,
      confidence,
      loads: loadsOf(scenario),
      isCostApart,
    });
    let over = false;
    let runs = 0;
    for await (const outcome of runsOf(scenario, seeds, value)) {
      over = evaluate.take(outcome) || (++runs === RUNS_FOR_LOAD && isOutOfReach(evaluate.checked()));
      if (over) break;
    }
    if (!over) return undefined;
    const evaluated = evaluate.checked();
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
    ...(precision === undefined ? [] : [`--precision ${percentNotation(precision)}`]),
  ];
  return `${args.join(' ')}${seedsText(seeds)}${flagsText({ settings: set, shuffleTies })}`;
}
