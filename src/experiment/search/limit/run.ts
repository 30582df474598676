/**
 * Finds the limit of a design: searches along the load or another parameter, then confirms the bottleneck
 * and tests whether the design is vulnerable to a collapse.
 */

import type { LimitResult, Needs } from '../../../analysis/results/limit.js';
import { isBracketed, type SizingResult } from '../../../analysis/results/sweep.js';
import { sumOf } from '../../../kernel/collect.js';
import { UsageError } from '../../../kernel/thrown.js';
import { SECOND } from '../../../kernel/time.js';
import { keywordAndDataOf } from '../../../scenario/expectations/index.js';
import { resizerOf } from '../../../scenario/resized.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import { accepts, ifMistake, type LoadedScenario, sweepOf } from '../../../scenario/source.js';
import { dailyIn, rateRange, totalRate } from '../../../scenario/time-of-day.js';
import { isListener } from '../../../sim/workload/client-group.js';
import { isResized } from '../../collapse/triggers.js';
import { resourcesOf } from '../../explain/utilisation.js';
import { changeOf } from '../../run/constant-load.js';
import { burstOf, type Load, loadOf } from '../../run/load.js';
import { inAdvance, type Runner } from '../../run/runs.js';
import { equalShares } from '../../verdict/budget.js';
import { goodputOf, totalOf } from '../../verdict/statistics/goodput.js';
import { withPeriod } from '../../verdict/times/horizon.js';
import { costOf } from '../../verdict/trials.js';
import { type Axis, axisNear, axisOf, loadAxis, sessionsAxis } from '../size/axis.js';
import { bottleneckOf } from '../size/bottleneck.js';
import { type CurveMeasurement, curveAt, loadsAround, valuesAround } from '../size/curve.js';
import type { SizeEvaluation } from '../size/evaluate.js';
import { PRECISION } from '../size/find.js';
import { searchAtEnd } from '../size/measured-inputs.js';
import type { TestedValue } from '../size/outcome.js';
import { runSizing, type Sized, type Sizing } from '../size/run.js';
import { createLaboratory } from './laboratory.js';
import { type StabilityRequest, stabilityOf } from './stability.js';

export interface Limited {
  readonly result: LimitResult;
  /** The scenarios that `result.stability` names, by file name. */
  readonly replays: ReadonlyMap<string, Scenario>;
  /** True if the search found no limit, but at least one value was inconclusive. */
  readonly undecided: boolean;
  readonly interrupted: boolean;
  readonly measureCurve: CurveMeasurement;
}

/** A limit whose bottleneck and stability have yet to be tested. */
export interface FoundLimit extends Limited {
  /** Adds the results of those tests to `result`. The listener receives the limit after each of them. */
  explain(result: LimitResult, onAddition?: (soFar: Limited) => void): Promise<Limited>;
}

/** `axis` is the parameter to vary. If it is `undefined`, the load is varied. */
export type LimitRequest = Omit<Sizing, 'axis'> & {
  readonly axis: Axis | undefined;
  readonly request: StabilityRequest;
  /** The loads of the curve. By default, they go from a light load to an overload. */
  readonly loadsOf?: (result: LimitResult) => number[];
};

const CUT_SHORT =
  'The limit was found, but --for or an interrupt stopped the tests for a collapse and of the required size. The exit code therefore does not report a pass';

/** Below this utilisation, queues hardly add to latency. */
const IDLE = 0.05;

/**
 * Finds the limit. Returns `undefined` if it was interrupted before the first value was evaluated. Throws {@link
 * UsageError} if there is no load to vary.
 */
export async function runLimit(search: LimitRequest, runner: Runner): Promise<FoundLimit | undefined> {
  const { source, isFollowUp, loadsOf = loadsAround } = search;
  const base = await source.load(search.fixed);
  const { scenario } = base;
  const load = loadOf(scenario);
  const axis = search.axis ?? defaultAxis(source.file, scenario, load);
  const ofLoad = search.axis === undefined && load !== undefined;
  const fixed = [...search.fixed, ...underLoad(search, scenario)];
  const request = { ...search.request, ...(!search.axis && { goal: 'largest' as const }) };
  const sizing = { source, fixed, axis, request, ...(isFollowUp && { isFollowUp }) };
  const sized = await runSizing({ ...sizing, command: 'limit', ...(ofLoad && { isEndless }) }, runner);
  if (sized === undefined) return undefined;
  const { chosen, result: found } = sized;
  const hasTimedFaults = ofLoad && scenario.faults.some(({ at }) => at > 0);
  const sessions = sumOf(scenario.clients, (each) => each.sessions?.count ?? 0);
  let result: LimitResult = {
    ...found,

    ...(await searchAtEnd(sizing, sized, runner)),
    kind: 'limit',
    rerun: found.rerun + flagsOf(search.request),
    notes: [
      ...(found.notes ?? []),
      ...(ofLoad ? loadNotes(base, found) : sessionNotes(scenario, axis.parameter.path)),
    ],
    load: load === undefined ? null : { unit: load.unit, stated: load.stated, held: null },
    ...(ofLoad && sessions > 0 && { sessions }),
    ...(hasTimedFaults && { hasTimedFaults }),
    resources: [],
  };
  const settings = [...fixed, ...(chosen ? axis.settingsAt(chosen.number) : [])];
  const sustained = source.loadAgain(settings).scenario;
  if (chosen) result = withSustained(result, sized, scenario, sustained, ofLoad);
  const measureCurve = curveAt(
    sizing,
    sized,
    ofLoad ? loadsOf(result) : valuesAround(axis, sized),
    result.load?.stated,
  );
  const limited = {
    result,
    replays: new Map(),
    measureCurve,
    undecided: isUndecided(sized),
    interrupted: runner.stopped,
  };
  const setting = { sizing, sized, settings, load, held: loadOf(sustained), ofLoad };
  return {
    ...limited,
    explain: (own, onAddition) => explained({ ...limited, result: own }, setting, runner, onAddition),
  };
}

/** The finished search. `settings` and `held` are those at the limit, and `load` is the one in the file. */
interface Searched {
  readonly sizing: Sizing & Pick<LimitRequest, 'request'>;
  readonly sized: Sized;
  readonly settings: readonly Override[];
  readonly load: Load | undefined;
  readonly held: Load | undefined;
  readonly ofLoad: boolean;
}

async function explained(
  limited: Limited,
  { sizing, sized, settings, load, held, ofLoad }: Searched,
  runner: Runner,
  onAddition?: (soFar: Limited) => void,
): Promise<Limited> {
  let { result, replays } = limited;
  const { chosen } = sized;
  const current = (): Limited => ({ ...limited, result, replays, interrupted: runner.stopped });
  const add = (part: Partial<LimitResult>) => {
    result = { ...result, ...part };
    onAddition?.(current());
  };
  // If many loads are inconclusive, the nearest failure says nothing about the limit.
  const isKnown =
    !ofLoad || chosen === undefined || result.nextCheaper?.verdict === 'fail' || isBracketed(result);
  const [ofBottleneck = runner, ofStability = runner] = equalShares(runner, 2);
  const addBottleneck = async () => isKnown && add(await bottleneckOf(sizing, sized, ofBottleneck));
  // The triggers need a load that the design sustains indefinitely.
  if (!chosen || result.burst_s !== undefined || !load || !held || sized.interrupted)
    return addBottleneck().then(current);
  const atLimit = {
    source: sizing.source,
    settings,
    load: held,
    metrics: chosen.evaluation.metrics,
    work: costOf(chosen.evaluation.trial),
    period: result.answer!.period,
    cell: chosen.evaluation.trial.scenario.plan?.cell,
    seed: result.seeds[0]!,
  };
  // A search that has found no limit ends at a load that is arbitrary, and costly to simulate.
  const tested = isKnown ? held.stated : Math.min(held.stated, load.stated);
  const lab = createLaboratory(atLimit, tested, load.stated, ofStability);
  const groups = result.resources.map(({ group }) => group);
  const parts = stabilityOf(lab, groups, sizing.request);
  // Both studies make one run at a time, so they can share the threads.
  const firstPart = inAdvance(runner, () => parts.next());
  await addBottleneck();
  replays = lab.replays;
  for (let part = await firstPart(); !part.done; part = await parts.next()) add({ stability: part.value });
  const needs = ofLoad && isKnown && !runner.stopped && (await needsOf(sizing, load, result, runner));
  if (needs) add({ needs });
  if (runner.stopped) add({ notes: [...result.notes!, CUT_SHORT] });
  return current();
}

/** Adds the load and the resources of `sustained`, which is the scenario at the limit. */
function withSustained(
  result: LimitResult,
  { chosen, measured }: Sized,
  stated: Scenario,
  sustained: Scenario,
  ofLoad: boolean,
): LimitResult {
  const { metrics, job } = chosen!.evaluation;
  const held = loadOf(sustained);
  const beyond = measured.flatMap(({ evaluation }) =>
    evaluation.verdict === 'fail' ? evaluation.metrics : [],
  );
  const daily = ofLoad && dailyLoadOf(sustained, held);
  const burst = held && burstIn(withPeriod(sustained, result.answer!.period));
  return {
    ...result,
    resources: resourcesOf(stated, metrics, beyond, held?.stated, result.hasTimedFaults === true, job),
    load: result.load && { ...result.load, held: held?.stated ?? null },
    ...(daily && { daily }),
    ...(burst !== undefined && { burst_s: burst / SECOND }),
  };
}

/** A design that fails while nearly idle sustains no load, even if lighter loads were inconclusive. */
const isUndecided = ({ undecided, result: { parameter, variants: steps, unstated } }: Sized): boolean =>
  unstated !== undefined ||
  (undecided &&
    !(
      parameter.path === 'load' && steps.some(({ verdict, load }) => verdict === 'fail' && (load ?? 0) < IDLE)
    ));

const burstIn = (scenario: Scenario) => burstOf(loadOf(scenario)?.groups ?? [], scenario.duration);

const flagsOf = ({ margin, meanTime }: StabilityRequest): string =>
  `${margin ? ' --margin' : ''}${meanTime ? ' --mean-time' : ''}`;

/** The load or, if the clients only stay connected, the number of their sessions. */
function defaultAxis(file: string, scenario: Scenario, load: Load | undefined): Axis {
  const axis = load ? loadAxis(load) : sessionsAxis(scenario);
  if (axis !== undefined) return axis;
  throw new UsageError(
    `${file} has no load to scale, because no clients have a rate, a profile or a closed loop. Use --vary to search over another parameter`,
  );
}

/** Returns the settings for running under high load. They switch off client histories that no expectation needs. */
function underLoad(
  { source, fixed }: LimitRequest,
  { clients, expect, observe }: Scenario,
): readonly Override[] {
  const keywords = expect.flatMap((each) => keywordAndDataOf(each)?.[0] ?? []);
  const needsHistory = keywords.some(
    ({ groups, needs }) => groups === 'clients' || needs.includes('contents'),
  );
  // Keep invariants listed under `observe`, because without that entry a violation would fail the run.
  const tolerated = observe.filter(({ kind }) => kind === 'invariant').map(({ text }) => text);
  const observed = { path: 'observe', value: JSON.stringify(tolerated) };
  const unrecorded = clients.map(({ name }) => ({ path: `clients.${name}.history`, value: 'false' }));
  // An expectation about a node group may need the histories too. The file is then invalid without them.
  const keepsHistory = needsHistory || !accepts(source, [...fixed, observed, ...unrecorded]);
  return [observed, ...(keepsHistory ? [] : unrecorded)];
}

/** The daily mean and peak of all scaled clients, or `undefined` if there is no daily traffic. */
function dailyLoadOf({ clients }: Scenario, load: Load | undefined): LimitResult['daily'] {
  const all = dailyIn(clients);
  if (all.length === 0 || load === undefined) return undefined;
  const others = load.stated - totalRate(all, load.peakAt);
  const [, peak] = rateRange(all, 0, all[0]!.day!);
  const rounded = (rate: number) => Number((others + rate).toPrecision(4));
  return { mean: rounded(all.reduce((sum, { mean }) => sum + mean, 0)), peak: rounded(peak) };
}

function loadNotes(
  { scenario: stated, models }: LoadedScenario,
  { variants: steps }: SizingResult,
): readonly string[] {
  const scenario = withPeriod(stated, steps[0]!.period);
  const { groups } = loadOf(scenario) ?? loadOf(stated)!;
  const names = (of: Scenario['clients']) => of.map(({ name }) => name).join(', ');
  const connected = scenario.clients.find(({ sessions }) => sessions !== undefined);
  const others = scenario.clients.filter((group) => !groups.includes(group) && !isListener(group));
  return [
    groups.length > 1 && `The load is the sum of ${names(groups)}, in the proportions of the file`,
    others.length > 0 && `These clients are not scaled and do not count towards the load: ${names(others)}`,
    changeOf({ ...scenario, clients: groups, faults: [], nodes: [] }) !== undefined &&
      'The load changes during a run. Reported loads refer to its peak, and the SLO is checked over the whole run',
    connected !== undefined &&
      `The number of sessions is not scaled. To find its limit, use --vary clients.${connected.name}.sessions`,
    isResized({ scenario, models }) &&
      'Groups that change size begin every run at their initial count. If they must still grow after the warm-up, that period counts towards the SLO',
  ].filter((note) => note !== false);
}

/** Sessions and operations are separate loads, and a search scales only one of them. */
function sessionNotes({ clients }: Scenario, path: string): readonly string[] {
  return clients.some(({ name }) => path === `clients.${name}.sessions`) && !clients.every(isListener)
    ? ['The rate of operations and the number of keys are not scaled, so more sessions share each key']
    : [];
}

const operationsPerRun = ({ metrics }: SizeEvaluation): number =>
  totalOf(goodputOf(metrics, []), 'offered') / Math.max(1, metrics.runs);

/** Number of operations in a run that takes one or two seconds to simulate. */
const MANY = 200_000;
/** Whether to stop the search because runs are already large and no resource is anywhere near saturation. */
function isEndless(tried: readonly TestedValue[]): boolean {
  const { evaluation: evaluated } = tried.at(-1)!;
  const operations = operationsPerRun(evaluated);
  return tried.length > 2 && operations > MANY / 2 && operations > 50 * MANY * (evaluated.load ?? 0);
}

/** The search tries at most this multiple of the node count that linear scaling predicts. */
const BEYOND = 2;

/** Finds how many nodes the bottleneck group needs to sustain the scenario's highest load. */
async function needsOf(
  sizing: Sizing,
  load: Load,
  { bottleneck, answer, variants: steps }: LimitResult,
  runner: Runner,
): Promise<Needs | undefined> {
  const { group } = bottleneck?.find(({ role }) => role === 'hardware' || role === 'limit') ?? {};
  if (group === undefined) return undefined;
  const held = answer!.number;
  const fails = Math.min(
    ...steps.flatMap(({ verdict, number }) => (verdict === 'fail' && number > held ? number : [])),
  );
  const { source, request } = sizing;
  const { scenario, models } = source.loadAgain(sizing.fixed);
  // The `count` of a group that a model resizes is only its initial size.
  if (resizerOf(group, scenario.nodes, models) !== undefined) return undefined;
  const nodes = scenario.nodes.find(({ name }) => name === group);
  const highest = await highestLoad(sizing, load);
  if (nodes === undefined || highest.load < fails) return undefined;
  const estimate = Math.ceil((nodes.count * highest.load) / held);
  const range = { from: nodes.count, to: BEYOND * estimate, whole: true, open: false };
  const axis = axisNear(
    axisOf({ path: `nodes.${group}.count`, ...range, before: '', after: '' }),
    estimate,
    1.1,
  );
  const fixed = [...sizing.fixed, ...load.settingsAt(highest.load)];
  if (!accepts(source, [...fixed, ...axis.settingsAt(range.to)])) return undefined;
  const sized = await runSizing(
    {
      ...sizing,
      fixed,
      axis,
      request: { ...request, goal: 'smallest', precision: PRECISION },
      isFollowUp: true,
    },
    runner,
  );
  if (sized === undefined || sized.interrupted || sized.undecided) return undefined;
  return {
    ...highest,
    group,
    count: sized.chosen?.number ?? null,
    most: Math.max(...sized.tried.map(({ number }) => number)),
  };
}

/** Finds the highest load in the file, including the named variants in its `sweep` mapping. */
async function highestLoad({ source, fixed }: Sizing, load: Load): Promise<Pick<Needs, 'name' | 'load'>> {
  let highest: Pick<Needs, 'name' | 'load'> = { name: null, load: load.stated };
  for (const { path, values } of await sweepOf(source))
    for (const value of path.includes('.') ? [] : values) {
      // Settings from the command line are applied last, so they take precedence.
      const other = await source
        .load([{ path, value }, ...fixed])
        .then(({ scenario }) => loadOf(scenario), ifMistake(undefined));
      if (other?.unit === load.unit && other.stated > highest.load)
        highest = { name: value, load: other.stated };
    }
  return highest;
}
