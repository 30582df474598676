/** Sizing: varies one number of a scenario to find the smallest or largest value that meets the bounds. */

import { costUnit } from '../../../analysis/cost.js';
import { formatCount } from '../../../analysis/format.js';
import type { SizingResult } from '../../../analysis/results/sweep.js';
import type { Goal } from '../../../analysis/stats/crossing/range.js';
import { greatest } from '../../../kernel/collect.js';
import { listed, quoted } from '../../../kernel/text.js';
import { percentNotation } from '../../../language/quantity-format.js';
import type { AnyModel } from '../../../model/model.js';
import { currencyIn } from '../../../scenario/price.js';
import { resizedBy } from '../../../scenario/resized.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import { ifMistake, type ScenarioFile } from '../../../scenario/source.js';
import { trafficOf } from '../../explain/traffic.js';
import type { RunOptions } from '../../run/job.js';
import { withTimes, withVariedFaultsPinned } from '../../run/other-times.js';
import { withPlan } from '../../run/run-plan.js';
import type { Runner } from '../../run/runs.js';
import { isSameData } from '../../run/same-data.js';
import { flagsText } from '../../run/seeds.js';
import type { Models } from '../../run/simulate.js';
import { fingerprintOf } from '../../run/summary.js';
import { INPUTS } from '../../verdict/constants.js';
import { hasOpenTimes, withPeriod } from '../../verdict/times/horizon.js';
import { seedsText } from '../../verdict/until-ci.js';
import { collectFinished, runVariant } from '../../verdict/variants.js';
import type { Axis } from './axis.js';
import { confirmedAtFullSize } from './cell.js';
import { evidenceOptionsOf } from './evidence.js';
import { exceedsFacts, questionAbout, withQuestion } from './facts.js';
import { findSize, PRECISION, type SizingOptions } from './find.js';
import { estimatedStart, saturationOf, saturationWhenResized } from './guide.js';
import type { SizingOutcome, TestedValue } from './outcome.js';
import { isLoad } from './slo.js';

export interface SizingRequest {
  readonly vary?: string | undefined;
  /** The group whose count, CPU and memory are searched. */
  readonly pods?: string;
  /** The bounds that a value must meet. They are the first expectations of the scenario. */
  readonly slo: readonly string[];
  /** Expectations of the file that are left out, each with the reason. */
  readonly unevaluated?: readonly string[];
  /** Faults that last for the whole run: `crash(api/1)`. `zone` and `region` stand for the loss of any one. */
  readonly surviving?: readonly string[];
  readonly goal?: Goal;
  readonly confidence: number;
  /** The relative precision of the answer. The default is {@link PRECISION}. */
  readonly precision?: number;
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
  readonly fixed: readonly Override[];
  readonly place?: string;
}

export interface Sized
  extends Pick<SizingOutcome, 'undecided' | 'interrupted' | 'tried' | 'measured' | 'chosen'> {
  readonly result: SizingResult;
}

/** The definition of a sizing search over a scenario file. */
export interface Sizing extends Pick<SizingOptions, 'isEndless'> {
  readonly source: ScenarioFile;
  /** Settings that are the same for all values, including the bounds. */
  readonly fixed: readonly Override[];
  readonly axis: Axis;
  readonly request: SizingRequest;
  /** The command that repeats the search. The default is `size`. */
  readonly command?: 'size' | 'limit';
  /** Set for a search that only adds to the main answer. It takes unstated facts as they are, and an interrupt does not count its values. */
  readonly isFollowUp?: true;
}

const UNCONFIRMED = 'The answer has passed only its measured period, and may fail in a longer run';

/** Runs the sizing. Returns `undefined` if it was interrupted before the first value was evaluated. */
export async function runSizing(sizing: Sizing, runner: Runner): Promise<Sized | undefined> {
  const [sized, options] = await searched(sizing, runner);
  if (sized === undefined || sized.interrupted) return sized;
  const confirmed = await confirmedAtFullSize({ ...sized.result, ...sized }, options);
  if (confirmed === undefined)
    return { ...sized, interrupted: true, result: { ...sized.result, interrupted: true } };
  if ('again' in confirmed) {
    runner.report(`${sizing.source.file}: searching again with more of the system, because ${confirmed.why}`);
    return runSizing({ ...sizing, fixed: [...sizing.fixed, confirmed.again] }, runner);
  }
  const { answer, cell } = confirmed;
  const found = { ...sized, result: { ...sized.result, answer } };
  const variantAt = (number: number) => {
    const variant = options.variantAt(number);
    return cell ? { ...variant, scenario: withPlan(variant.scenario, { cell }) } : variant;
  };
  return sizing.isFollowUp
    ? found
    : withFactsChecked(found, { ...options, variantAt }, (number) => nameOf(sizing.axis, number));
}

const nameOf = ({ parameter, describe }: Axis, number: number): string =>
  `${parameter.path}=${describe(number).text}`;

async function searched(
  { source, fixed, axis, request, isFollowUp, command = 'size', isEndless }: Sizing,
  runner: Runner,
): Promise<readonly [Sized | undefined, SizingOptions]> {
  const { file } = source;
  const { confidence, slo, surviving } = request;
  const precision = request.precision ?? precisionOf(axis);
  const base = await source.load(fixed);
  const { name: scenario, question } = base.scenario;
  const { parameter, describe } = axis;
  const scenarioAt = (number: number) =>
    withVariedFaultsPinned(source.loadAgain([...fixed, ...axis.settingsAt(number)]).scenario, [
      parameter.path,
    ]);
  const estimated = await saturationWhenResized(parameter, base.scenario, base.models).catch(
    ifMistake(undefined),
  );
  const options: SizingOptions = {
    ...evidenceOptionsOf(request, base, runner),
    label: file,
    isEndless: isEndless && ((tried) => isEndless(tried) || (!isFollowUp && exceedsFacts(tried.at(-1)!))),
    range: { ...axis.range, precision },
    goal: request.goal,
    isCostApart: !isLoad(parameter.path),
    goalByDefault: parameter.unit === '1/s' || PAYLOAD_PATH.test(parameter.path) ? 'largest' : 'smallest',
    variantAt: (number) => ({
      ...base,
      scenario: scenarioAt(number),
      name: `${file}: ${nameOf(axis, number)}`,
      isSearched: true,
      isCheckedLater: true,
    }),
    saturationOf: (value) => estimated ?? saturationOf(parameter, value.evaluation.trial.scenario, value),
    describe,
  };
  const [sized, same] = await searchFromEstimate(options, base.models);
  const { undecided, interrupted, tried, measured, chosen, notes, ...outcome } = sized;
  const after = `interrupted after ${formatCount(outcome.variants.length, 'value')}`;
  if (interrupted && !isFollowUp) runner.report(after);
  if (outcome.variants.length === 0) return [undefined, options];
  const { seeds } = options;
  const cautions = [
    ...(same === undefined ? [] : adviceOnMinimum(scenarioAt(chosen!.number), scenarioAt(same), base.models)),
    ...(interrupted ? [`${after}, before the search finished`] : []),
    ...(interrupted && chosen && !chosen.probe.isFinal ? [UNCONFIRMED] : []),
    ...notes!,
    ...(axis.notes ?? []),
    ...(surviving === undefined || interrupted ? [] : survivalNotes(tried, scenarioAt)),
  ];
  const expected = base.scenario.expect.slice(slo.length).map(({ text }) => text);
  const unevaluated = [...(request.unevaluated ?? []), ...(outcome.unevaluated ?? [])];
  const currency = currencyIn(base.scenario.nodes);
  const result: SizingResult = {
    kind: 'sizing',
    scenario,
    question,
    version: runner.version,
    seeds: seeds.slice(0, Math.max(...outcome.variants.map(({ runs }) => runs))),
    file,
    parameter,
    ...sloFields(slo, expected),
    ...(currency && { costUnit: costUnit(currency) }),
    ...(surviving && { surviving }),
    ...(interrupted && { interrupted }),
    confidence,
    ...outcome,
    ...(same !== undefined && { identicalTo: describe(same).number }),
    ...(unevaluated.length > 0 && { unevaluated }),
    ...(cautions.length > 0 && { notes: cautions }),
    ...trafficOf(withPeriod(base.scenario, (outcome.answer ?? outcome.variants[0]!).period)),
    rerun: rerunOf(command, file, request, seeds, runner.options),
    files: {},
  };
  return [{ result, undecided, interrupted, tried, measured, chosen }, options];
}

/**
 * Checks the pass of the answer and the failure of the next value. Any fact moves a value that lies at its bound, so each is
 * checked at some distance from the crossing, if the range has values there.
 */
async function withFactsChecked(
  sized: Sized,
  options: SizingOptions,
  textOf: (number: number) => string,
): Promise<Sized> {
  const { chosen, tried, result } = sized;
  const { range, variantAt, runner } = options;
  const safer = result.goal === 'smallest' ? 1 : -1;
  const about = (value: TestedValue, direction: number) => {
    const moved =
      direction > 0 ? value.number * INPUTS.answerTolerance : value.number / INPUTS.answerTolerance;
    const round = range.whole
      ? value.number + Math.trunc(moved - value.number)
      : Number(moved.toPrecision(3));
    const other = Math.min(range.to, Math.max(range.from, round));
    const named = (number: number) => ({ ...variantAt(number), text: textOf(number) });
    return questionAbout(
      value,
      [named(value.number), other === value.number ? undefined : named(other)],
      options,
    );
  };
  const failed = tried.filter(
    ({ evaluation, number }) =>
      evaluation.verdict === 'fail' && !(safer * (number - (chosen?.number ?? Number.NaN)) > 0),
  );
  const next = greatest(failed, ({ number }) => safer * number);
  const ofPass = chosen && (await about(chosen, safer));
  const ofFailure = !ofPass && next && (await about(next, -safer));
  if (runner.stopped) return { ...sized, interrupted: true, result: { ...result, interrupted: true } };
  const question = ofPass || (!chosen && ofFailure);
  if (question)
    return { ...sized, undecided: true, chosen: undefined, result: withQuestion(result, question) };
  return ofFailure ? { ...sized, result: { ...result, cheaperIf: ofFailure } } : sized;
}

/** Amounts of CPU and memory are set in round numbers, so a finer answer would be of no use. */
const precisionOf = ({ parameter: { unit } }: Axis): number =>
  unit === 'cores' || unit === 'MiB' ? 0.1 : PRECISION;

/** The fields of a result that say what a value must meet. */
export const sloFields = (slo: readonly string[], expected: readonly string[]) => ({
  slo: slo.join(' and '),
  ...(expected.length > 0 && { expected }),
  ...(slo.length + expected.length > 2 && { requirements: [...slo, ...expected] }),
});

/** Starts near the estimate, if there is one. Also returns a neighbour of the answer that gives identical runs. */
async function searchFromEstimate(options: SizingOptions, models: Models) {
  const goal = options.goal ?? options.goalByDefault;
  const near = await estimatedStart(
    options.range,
    goal,
    (at) => options.variantAt(at).scenario,
    models,
  ).catch(ifMistake(undefined));
  const found = await findSize(near ? { ...options, goal, range: { ...options.range, near } } : options);
  return [found, await identicalNeighbour(found, options)] as const;
}

export function rerunOf(
  command: 'size' | 'limit',
  file: string,
  {
    vary = [],
    pods,
    slo,
    goal,
    confidence,
    precision,
    runs,
    set = [],
    surviving = [],
  }: Omit<SizingRequest, 'vary'> & { readonly vary?: string | readonly string[] | undefined },
  seeds: readonly string[],
  { shuffleTies = false }: RunOptions,
): string {
  const args = [
    `foretell ${command} ${quoted(file)}`,
    ...(pods === undefined ? [] : [`--pods ${quoted(pods)}`]),
    ...[vary].flat().map((text) => `--vary ${quoted(text)}`),
    ...slo.map((text) => `--slo ${quoted(text)}`),
    ...surviving.map((text) => `--surviving ${quoted(text)}`),
    ...(goal === undefined ? [] : [`--goal ${goal}`]),
    `--confidence ${percentNotation(confidence)}`,
    ...(precision === undefined ? [] : [`--precision ${percentNotation(precision)}`]),
  ];
  return `${args.join(' ')}${runs === undefined ? ` --seed ${quoted(seeds[0]!)}` : seedsText(seeds)}${flagsText({ settings: set, shuffleTies })}`;
}

/** Returns at most one warning, and none unless every tested value fails. */
function survivalNotes(
  tried: readonly TestedValue[],
  scenarioAt: (number: number) => Scenario,
): readonly string[] {
  if (tried.some(({ evaluation }) => evaluation.verdict !== 'fail')) return [];
  const losses = tried.map(({ number, evaluation }) => lossesIn(scenarioAt(number), evaluation.downNodes));
  const always = [...losses.at(-1)!].filter(([group]) => losses.every((each) => each.has(group)));
  return always.length === 0 ? [] : [`The fault stops ${listed(always.map(([, text]) => text))}`];
}

function lossesIn({ nodes }: Scenario, downNodes: readonly string[]): ReadonlyMap<string, string> {
  const losses = new Map<string, string>();
  for (const { name, count } of nodes) {
    const down = new Set(downNodes.filter((node) => node.split('/')[0] === name)).size;
    if (2 * down > count)
      losses.set(name, count === 1 ? `the only node of ${name}` : `${down} of the ${count} nodes of ${name}`);
  }
  return losses;
}

// Detects when the varied parameter had no effect: the answer passes, but the neighbouring value gives identical runs.

/**
 * Returns the answer's neighbour if both give identical runs, or all values the same metrics. The neighbour is the next whole number, or else
 * the nearest tested value. If a cheaper value does not pass, the parameter is known to have an effect.
 */
async function identicalNeighbour(
  { chosen, nextCheaper, tried, goal }: SizingOutcome,
  { range, variantAt, runner, seeds }: SizingOptions,
): Promise<number | undefined> {
  if (chosen === undefined || nextCheaper !== null) return undefined;
  const distance = (number: number) => Math.abs(number - chosen.number);
  const [nearest] = tried
    .filter((each) => each !== chosen)
    .sort((a, b) => distance(a.number) - distance(b.number));
  if (nearest !== undefined && hasSameMetrics(tried)) return nearest.number;
  const number = range.whole ? chosen.number + (goal === 'smallest' ? 1 : -1) : nearest?.number;
  if (number === undefined || number < range.from || number > range.to) return undefined;
  const own = chosen.evaluation.fingerprints;
  if (nearest?.number === number)
    return nearest.evaluation.fingerprints.every((each, i) => each === (own[i] ?? each)) ? number : undefined;
  const variant = variantAt(number);
  const { scenario: stated } = variant;
  const { warmUp, duration } = chosen.stated;
  const scenario =
    stated.duration === duration
      ? stated
      : withTimes(stated, { duration, ...(hasOpenTimes(stated) && { warmUp }), open: [] });
  const { add, values } = collectFinished(({ summary }) => fingerprintOf(summary));
  const isSame = () => values.every((each, i) => each === own[i]);
  const collect = () => ({
    add,
    // Compare one run at a time, because the first run usually differs already.
    get wanted() {
      return values.length + Number(isSame());
    },
  });
  const plan = { seeds: seeds.slice(0, own.length), isPart: true, collect };
  await runVariant({ ...variant, scenario }, plan, runner);
  return values.length === own.length && isSame() ? number : undefined;
}

/** Whether all values gave exactly the same metrics. A metric that sits at 0 or 100 % proves nothing by being equal. */
function hasSameMetrics(tried: SizingOutcome['tried']): boolean {
  const [first = [], ...others] = tried.map(({ evaluation }) =>
    evaluation.bounds.map(({ metric }) => metric),
  );
  const varies = first.some(
    ({ value, ciLow, ciHigh }) => value !== null && ciLow! < value && value < ciHigh!,
  );
  return (
    varies &&
    tried.every(({ evaluation }) => evaluation.verdict === 'pass') &&
    others.every((each) => isSameData(each, first))
  );
}

/** If the varied value is the minimum size of a group that starts with more nodes, advises how to test that minimum. */
function adviceOnMinimum(
  answer: Scenario,
  neighbour: Scenario,
  models: ReadonlyMap<string, AnyModel>,
): string[] {
  const rangesOf = ({ nodes }: Scenario) =>
    nodes.flatMap(({ model, params }) => resizedBy(models.get(model), params) ?? []);
  const others = rangesOf(neighbour);
  const { group, min = Infinity } = rangesOf(answer).find(({ min }, i) => min !== others[i]?.min) ?? {};
  const { count = 0 } = answer.nodes.find(({ name }) => name === group) ?? {};
  if (count <= min) return [];
  return [
    `${group} starts with ${count} nodes and never shrinks to the minimum. To test the minimum, set the group's count to ${min}`,
  ];
}

const PAYLOAD_PATH = /^(nodes|clients)\.[^.]+\.(size|requestSize|responseSize)\b/;
