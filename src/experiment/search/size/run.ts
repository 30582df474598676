/** Sizing: varies one number of a scenario to find the smallest or largest value that meets the bounds. */

import { formatCount } from '../../../analysis/format.js';
import type { SizingResult } from '../../../analysis/results/sweep.js';
import { quoted } from '../../../kernel/text.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import { percentNotation } from '../../../language/quantity-format.js';
import type { Setting } from '../../../scenario/settings.js';
import type { ScenarioFile } from '../../../scenario/source.js';
import { ifMistake } from '../../../scenario/source.js';
import { trafficOf } from '../../evaluate/traffic.js';
import { seedsText } from '../../evaluate/until-ci.js';
import { theoryOf } from '../../predict/theory.js';
import type { RunOptions } from '../../run/job.js';
import type { Runner } from '../../run/runs.js';
import { flagsText } from '../../run/seeds.js';
import { type Models, seedsOf } from '../../run/simulate.js';
import type { Axis } from './axis.js';
import { adviceOnMinimum, identicalNeighbour } from './effect.js';
import type { EffortLimits, SizingOptions } from './find.js';
import { findSize } from './find.js';
import { estimatedStart, saturationOf } from './guide.js';
import type { SizingOutcome } from './outcome.js';
import type { Goal } from './search.js';
import { isLoad } from './slo.js';
import { survivalNotes } from './surviving.js';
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

/** Default maximum number of runs per value. */
export const RUNS_MAX = 100;
export const TOLERANCE = 0.05;

/** Runs the sizing. Returns `undefined` if it was interrupted before the first value was evaluated. */
export async function runSizing(
  { source, fixed, axis, request, isFollowUp, ...effortLimits }: Sizing,
  runner: Runner,
): Promise<Sized | undefined> {
  const { file } = source;
  const { confidence, tolerance = TOLERANCE, slo, surviving } = request;
  const precision = request.precision ?? (axis.range.whole ? 0 : 0.01);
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
    scenarioAt: (number, duration) =>
      source.loadAgain([...fixed, ...durationSettings(duration), ...axis.settingsAt(number)]).scenario,
    run,
    saturationOf: (value) => saturationOf(parameter, base.scenario, value),
    loadsOf: (at) => theoryOf(at, base.models, []).loads,
    describe,
  };
  const [sized, same] = await searchFromEstimate(options, base.models).finally(end);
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

/** The setting that replaces the duration of the scenario, if a value needs longer runs. */
export const durationSettings = (duration: Duration | undefined): Setting[] =>
  duration === undefined ? [] : [{ path: 'duration', value: `${duration / SECOND}s` }];

/** Starts near the estimate, if there is one. Also returns a neighbour of the answer that gives identical runs. */
async function searchFromEstimate(options: SizingOptions, models: Models) {
  const goal = options.goal ?? options.goalByDefault;
  const near = await estimatedStart(options.range, goal, options.scenarioAt, models).catch(
    ifMistake(undefined),
  );
  const found = await findSize(near ? { ...options, goal, range: { ...options.range, near } } : options);
  return [found, await identicalNeighbour(found, options)] as const;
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
