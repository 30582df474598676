/**
 * The limit of a design: a sizing along the load or another number, then the resources at its answer and two overloads.
 *
 * Close to saturation, runs would have to be ever longer. The search leaves such values undecided, so the answer is a
 * load that is shown to hold.
 */

import type { LimitResult } from '../../analysis/results/limit.js';
import { UsageError } from '../../kernel/thrown.js';
import { keywordAndDataOf } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Setting } from '../../scenario/settings.js';
import { goodputOf, totalOf } from '../goodput.js';
import type { Runner } from '../runs.js';
import type { Axis } from '../size/axis.js';
import type { SizeEvaluation } from '../size/evaluate.js';
import type { Tried } from '../size/outcome.js';
import { runSizing, type Sizing } from '../size/run.js';
import { changeOf } from '../steadiness/constant-load.js';
import { type Load, loadAxis, loadOf } from './load.js';
import { needsOf } from './needs.js';
import { runOverloads } from './overload.js';
import { resourcesOf } from './resources.js';

export interface Limited {
  readonly result: LimitResult;
  /** Whether there is no answer, but some value is undecided. */
  readonly undecided: boolean;
  readonly interrupted: boolean;
}

/** Without an axis, the load is varied. */
export type LimitRequest = Omit<Sizing, 'axis'> & { readonly axis: Axis | undefined };

/** Default maximum number of runs per value. */
const RUNS_MAX = 20;
/** Below this utilisation, queues hardly add to latency. */
const IDLE = 0.05;

/** `undefined` if it was interrupted before the first value was judged. Throws {@link UsageError} without a load. */
export async function runLimit(search: LimitRequest, runner: Runner): Promise<Limited | undefined> {
  const { source } = search;
  const { scenario } = await source.load(search.fixed);
  const load = loadOf(scenario);
  const ofLoad = search.axis === undefined;
  const axis = search.axis ?? (load && loadAxis(load));
  if (axis === undefined)
    throw new UsageError(
      `${source.file} has no load to scale: that takes clients with a rate, a profile or a closed loop; name another number with --vary`,
    );
  const fixed = [...search.fixed, ...underLoad(search, scenario)];
  const asked = { runs: RUNS_MAX, ...search.asked, ...(ofLoad && { goal: 'largest' as const }) };
  const sizing = { source, fixed, axis, asked, farthest };
  const sized = await runSizing({ ...sizing, ...(ofLoad && { isEndless }) }, runner);
  if (sized === undefined) return undefined;
  const { chosen, result: found } = sized;
  let result: LimitResult = {
    ...found,
    kind: 'limit',
    rerun: found.rerun.replace('foretell size', 'foretell limit'),
    notes: [...(found.notes ?? []), ...(ofLoad ? loadNotes(scenario, load!) : [])],
    load: load === undefined ? null : { unit: load.unit, stated: load.stated, held: null },
    resources: [],
    overloads: [],
  };
  if (chosen !== undefined) {
    const { metrics } = chosen.evaluation;
    const settings = [...fixed, ...axis.settingsAt(chosen.number)];
    const loaded = source.loadAgain(settings);
    const held = loadOf(loaded.scenario);
    const beyond = sized.tried.flatMap(({ evaluation: evaluated }) =>
      evaluated.verdict === 'fail' ? evaluated.metrics : [],
    );
    const resources = resourcesOf(scenario, metrics, beyond, held?.stated);
    result = { ...result, resources, load: result.load && { ...result.load, held: held?.stated ?? null } };
    if (load !== undefined && held !== undefined && (found.nextCheaper !== null || !ofLoad)) {
      const atLimit = { source, settings, load: held, metrics, seeds: found.seeds };
      const overloads = await runOverloads(atLimit, load.stated, runner);
      const [first] = resources;
      const needs =
        ofLoad && first && !runner.stopped && (await needsOf(sizing, load, held.stated, first.group, runner));
      result = { ...result, overloads, ...(needs && { needs }) };
    }
  }
  // A design that fails while it is nearly idle holds nothing, even if still lighter loads have too few operations.
  const failsIdle = ofLoad && found.steps.some((step) => step.verdict === 'fail' && (step.load ?? 0) < IDLE);
  return { result, undecided: sized.undecided && !failsIdle, interrupted: runner.stopped };
}

/**
 * Clients keep a history only if an expectation needs it, and their default limit on operations in flight must not pass
 * for that of the design.
 */
function underLoad(
  { source, fixed }: LimitRequest,
  { clients, expect, observe: evaluate }: Scenario,
): readonly Setting[] {
  const stated = new Set(source.values(fixed).map(({ path }) => path));
  const unlimited = clients.map(({ name }) => ({ path: `clients.${name}.maxInFlight`, value: '1000000' }));
  const words = expect.flatMap((each) => keywordAndDataOf(each)?.[0] ?? []);
  const needsHistory = words.some(({ groups, needs }) => groups === 'clients' || needs.includes('contents'));
  // An invariant under `judge` may be violated; without that entry, it may not.
  const tolerated = evaluate.filter(({ kind }) => kind === 'invariant').map(({ text }) => text);
  return [
    { path: 'observe', value: JSON.stringify(tolerated) },
    ...(needsHistory ? [] : clients.map(({ name }) => ({ path: `clients.${name}.history`, value: 'false' }))),
    ...unlimited.filter(({ path }) => !stated.has(path)),
  ];
}

function loadNotes(scenario: Scenario, { groups }: Load): readonly string[] {
  const names = (of: Scenario['clients']) => of.map(({ name }) => name).join(', ');
  const others = scenario.clients.filter((group) => !groups.includes(group));
  return [
    groups.length > 1 && `The load is the sum of ${names(groups)}, in the proportions of the file`,
    others.length > 0 && `Not scaled, and not counted in the load: ${names(others)}`,
    changeOf({ ...scenario, clients: groups, faults: [] }) !== undefined &&
      'The load changes during a run: loads are those of its peak, and the SLO is judged over the whole run',
    scenario.faults.some(({ at }) => at > 0) &&
      'The faults of the file are part of the search, but not of the overloads; --set faults=[] leaves them out',
  ].filter((note) => note !== false);
}

const operationsPerRun = ({ metrics }: SizeEvaluation): number =>
  totalOf(goodputOf(metrics, []), 'offered') / Math.max(1, metrics.runs);

/** Operations of a run that takes a second or two. */
const MANY = 200_000;

/** Runs are lengthened up to {@link MANY} operations, or to three times their length. */
const farthest = (evaluated: SizeEvaluation): number => Math.max(3, MANY / operationsPerRun(evaluated));

/** Whether runs are large already, and would be far larger before any resource is full. */
function isEndless(tried: readonly Tried[]): boolean {
  const { evaluation: evaluated, isForShares, asked, duration } = tried.at(-1)!;
  const operations = operationsPerRun(evaluated) * (isForShares ? asked / duration : 1);
  return tried.length > 2 && operations > MANY / 2 && operations > 50 * MANY * (evaluated.load ?? 0);
}
